#!/usr/bin/env bash
# Fails if the sources contain markers of unfinished work.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."
status=0
grep -rnIE --exclude=words.sh '\b(unimplemented|todo)!\(|\bTODO\b|\bFIXME\b' src tests scripts templates || status=$?
# 1 means that nothing was found, and 2 that the search failed.
if [[ $status -ne 1 ]]; then
    echo "the sources have unfinished work, or cannot be searched" >&2
    exit 1
fi
