# shellcheck shell=bash
# A Go toolchain, and builds of published modules with it.

# Debian 12's own Go is too old for any of the modules. It is new enough to download a newer toolchain, which
# is published as a module like any other: 60 MB, verified against the checksum database.
find_go() {
    if [[ $(go env GOVERSION 2>/dev/null || true) == go"$go_version" ]]; then
        go=$(command -v go)
        return
    fi
    build_once go "$go_version" fetch_go
    go=$(built go "$go_version")/bin/go
}

fetch_go() {
    local version=$1 dir=$2
    need_packages golang-1.19-go ca-certificates
    GOTOOLCHAIN=local GOMODCACHE=$dir/download /usr/lib/go-1.19/bin/go mod download \
        "golang.org/toolchain@v0.0.1-go$version.linux-amd64" >&2
    chmod -R u+w "$dir"
    mv "$dir"/download/golang.org/toolchain@*/* "$dir"/
    rm -rf "$dir/download"
    # Modules hold no executable bits.
    chmod -R a+x "$dir/bin" "$dir/pkg/tool"
}

# go_build DIR LDFLAGS TAGS REQUIREMENTS PACKAGE...
# Builds PACKAGEs into DIR from a module of our own that requires REQUIREMENTS (lines of a go.mod). A module
# of our own, because `go install module@version` refuses modules that replace others, and many here do.
# A tag that the standard library knows, such as netgo, makes Go compile all shared libraries once more.
go_build() {
    local dir=$1 ldflags=$2 tags=$3 requirements=$4
    shift 4
    local work
    work=$(mktemp -d "$(cache_dir)/tmp/module.XXXXXX")
    {
        echo "module upstream.build"
        echo "go ${go_version%.*}.0"
        echo "$requirements"
    } >"$work/go.mod"
    until go_build_once "$work" "$dir" "$ldflags" "$tags" "$@" 2>&1 | tee "$work/said" | sed '/^go: downloading /d' >&2; do
        take_published "$work" || die "$* cannot be built"
    done
    rm -rf "$work"
}

go_build_once() {
    local work=$1 dir=$2 ldflags=$3 tags=$4
    shift 4
    # Inlining takes the compiler half of its time. Only Go's runtime keeps it, and programs that are busy in a cluster.
    local flags=(-gcflags 'all=-dwarf=false -l' -gcflags 'runtime=-dwarf=false' -gcflags 'internal/...=-dwarf=false')
    [[ ! ${go_inlines:-} ]] || flags=(-gcflags 'all=-dwarf=false')
    (
        cd "$work"
        GOGC=400 GOMEMLIMIT=2GiB GOTOOLCHAIN=local GOFLAGS=-mod=mod GOWORK=off CGO_ENABLED=${CGO_ENABLED:-0} \
            "$go" build -trimpath -buildvcs=false "${flags[@]}" -tags "$tags" -ldflags "-s -w $ldflags" -o "$dir/" "$@"
    )
}

# Libraries that a build has missed, as they are published no more, give way to the next version that is. Fails where it has
# missed none.
take_published() {
    local module version newer found=
    while read -r module version; do
        found=yes newer=$(source_version "$module" "$version")
        if ! grep -q "=> $module $version\$" "$1/go.mod"; then
            case $(printf '%s\n%s\n' "$version" "$newer" | sort -V | head -n 1) in
                "$version") echo "require $module $newer" >>"$1/go.mod" ;;
                # What is asked for at least can only be lowered so.
                *) echo "replace $module $version => $module $newer" >>"$1/go.mod" ;;
            esac
        fi
        sed -i "s#=> $module $version\$#=> $module $newer#" "$1/go.mod"
    done < <(sed -nE 's#^.* ([^ ]+)@(v[^ :]+): reading https?://.*: (403|404|410) .*#\1 \2#p' "$1/said" | sort -u)
    [[ $found ]]
}

# source_version MODULE VERSION: the published version that it is built of, found once. One that has been withdrawn is built of the
# next one that is published, and of the one before where there is none.
source_version() {
    local known newer
    known=$(source_file "$1" "$2")
    if [[ -s $known ]]; then cat "$known"; return; fi
    if is_published "$1@$2"; then echo "$2" | tee "$known"; return; fi
    for newer in $(newer_versions "$1" "$2"); do
        if is_published "$1@$newer"; then
            say "$1 $2 is published no more: it is built of $newer"
            echo "$newer" | tee "$known"
            return
        fi
    done
    for newer in $(all_versions "$1" | sort -rV); do
        if is_published "$1@$newer"; then
            say "$1 $2 is published no more, and nothing newer is: it is built of $newer"
            echo "$newer" | tee "$known"
            return
        fi
    done
    die "no version of $1 is published"
}
# build_of MODULE VERSION OTHER: it is built of what the other one is built of.
build_of() { source_version "$1" "$3" >"$(source_file "$1" "$2")"; }
source_file() {
    mkdir -p "$(cache_dir)/sources"
    printf '%s/sources/%s@%s\n' "$(cache_dir)" "${1//\//_}" "$2"
}
newer_versions() {
    # What has a dash comes before the release that it leads to; so does, for sort, what has a tilde.
    local known=${2/-/\~}
    {
        all_versions "$1"
        echo "$known"
    } | sort -uV | sed "0,/^${known//./\\.}\$/d"
}
all_versions() { (cd / && GOTOOLCHAIN=local GOFLAGS=-mod=mod "$go" list -m -versions "$1") | tr ' ' '\n' | grep -E '^v[0-9.]+$'; }
is_published() { (cd / && GOTOOLCHAIN=local GOFLAGS=-mod=mod "$go" mod download "$1" >/dev/null 2>&1); }

# thinned DIR MODULE VERSION PACKAGE...
# Copies the module into DIR/source with these packages empty, and prints the line of a go.mod that puts the copy in its
# place. For packages that programs register at start and nothing here uses, such as the storage of clouds: their libraries
# take as long to compile as the program.
thinned() {
    local copy=$1/source module=$2 version=$3 package
    shift 3
    mkdir "$copy"
    cp -r "$(module_source "$module@$(source_version "$module" "$version")")/." "$copy"
    chmod -R u+w "$copy"
    for package; do
        rm -f "$copy/$package"/*.{go,c,h}
        echo 'package empty' >"$copy/$package/empty.go"
    done
    printf 'replace %s => %s\n' "$module" "$copy"
}

# The folder that a published module unpacks to.
module_source() {
    local work dir
    work=$(mktemp -d)
    dir=$(cd "$work" && GOTOOLCHAIN=local GOFLAGS=-mod=mod "$go" mod download -json "$1" | jq -r .Dir)
    rmdir "$work"
    [[ -d $dir ]] || die "module $1 could not be downloaded"
    printf '%s\n' "$dir"
}
