#!/usr/bin/env bash
# Every fuzz target runs for a minute under libFuzzer, starting from its corpus.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

need_packages g++ jq
ensure_rust
"$checkout/scripts/fuzz" --jobs "$(nproc)"
