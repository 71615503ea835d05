# shellcheck shell=bash
# Building kk: the Rust toolchain where there is none, and the static binary.

RUST_CHANNEL=1.95.0
TARGET=$(uname -m)-unknown-linux-musl
PROFILE=${KK_PROFILE:-quick}

# A toolchain that is new enough, and the musl target.
ensure_rust() {
    need_packages gcc make libc6-dev musl-tools ca-certificates curl
    if [[ -r $HOME/.cargo/env ]]; then
        # shellcheck disable=SC1091
        source "$HOME/.cargo/env"
    fi
    if ! command -v rustup >/dev/null; then
        say "installing Rust $RUST_CHANNEL with rustup"
        local installer
        installer=$(mktemp)
        curl -fsSL --retry 3 -o "$installer" \
            "https://static.rust-lang.org/rustup/dist/$(uname -m)-unknown-linux-gnu/rustup-init"
        chmod 700 "$installer"
        "$installer" -qy --no-modify-path --profile minimal --default-toolchain "$RUST_CHANNEL" >"$(log_file rustup)" 2>&1
        rm -f "$installer"
        # shellcheck disable=SC1091
        source "$HOME/.cargo/env"
    fi
    local installed
    installed=$(rustc --version | cut -d' ' -f2)
    if [[ $(printf '%s\n' 1.91.0 "$installed" | sort -V | head -1) != 1.91.0 ]]; then
        say "Rust $installed is too old: installing $RUST_CHANNEL beside it"
        rustup -q toolchain install --profile minimal "$RUST_CHANNEL" >>"$(log_file rustup)" 2>&1
        export RUSTUP_TOOLCHAIN=$RUST_CHANNEL
    fi
    rustup -q target add "$TARGET" >>"$(log_file rustup)" 2>&1
}

# cargo_kk COMMAND ARGUMENTS…: Cargo with the target, profile and features that all scripts share, so that each crate is compiled once.
# The profile `quick` is ready soonest; KK_PROFILE=release is what users get.
cargo_kk() {
    local options=()
    [[ $PROFILE != quick ]] || options=(--no-default-features)
    # Many small units pay off only when most of them are reused.
    [[ ${CARGO_INCREMENTAL:-} != 0 ]] || options+=(--config 'profile.quick.package.kk.codegen-units=16')
    cargo "$1" --locked --target "$TARGET" --profile "$PROFILE" "${options[@]}" "${@:2}"
}

# Builds the static binary and prints its path.
build_kk() {
    local checkout=$1 started=$SECONDS targets=(--bin kk)
    # There are no examples. Asking for them enables the features of dev-dependencies, which makes this the binary that the tests build.
    [[ $PROFILE != quick ]] || targets+=(--examples)
    say "building kk (log: $(log_file kk))"
    if ! (cd "$checkout" && cargo_kk build "${targets[@]}") >"$(log_file kk)" 2>&1; then
        tail -n 30 "$(log_file kk)" >&2
        die "kk does not build"
    fi
    say "built kk in $((SECONDS - started)) s"
    printf '%s\n' "${CARGO_TARGET_DIR:-$checkout/target}/$TARGET/$PROFILE/kk"
}
