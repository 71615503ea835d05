#!/usr/bin/env bash
# The checks that are too slow for every run: each byte of a bundle and of its parts is changed, and scripts are linted with their libraries.
# shellcheck source=tests/e2e/lib/base.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/base.sh"

need_packages shellcheck
ensure_rust
cd "$checkout"
cargo_kk test --lib -- --ignored bundle::tests::flipped:: bundle::tests::parts:: | tee "$work/log/exhaustive.log"
says "$work/log/exhaustive.log" '^test result: ok\. [1-9]'
grep -rl '^#!/usr/bin/env bash' .ci scripts tests/e2e tests/released | xargs -n 1 -P "$(nproc)" shellcheck --external-sources
