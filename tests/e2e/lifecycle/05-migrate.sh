#!/usr/bin/env bash
# The next release of the application, from a delta and with a migration.
# shellcheck source=tests/e2e/lib/lifecycle.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/lifecycle.sh"

migrate_under_client
