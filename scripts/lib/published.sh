# shellcheck shell=bash
# Programs as others have published them: Kubernetes and Helm from conda-forge, most others from Debian. What is taken from here is
# not compiled.

# --- Debian's packages, of any of its suites, without what they depend on ---------------------------------------------

# The suite of a package in versions.sh may be newer than this machine's: a folder of its own keeps what apt knows of each.
apt_of() {
    local suite=$1 folder options
    folder=$(cache_dir)/apt/$suite
    shift
    options=(-q -o "Dir::State=$folder" -o "Dir::Cache=$folder" -o "Dir::Etc::sourcelist=$folder/sources.list"
        -o Dir::Etc::sourceparts=- -o Dir::Etc::preferencesparts=- -o "Dir::State::status=$folder/status" -o APT::Sandbox::User=root)
    if [[ ! -e $folder/status ]]; then
        rm -rf "$folder"
        mkdir -p "$folder"/{lists,archives}/partial
        # From where this machine has its own packages.
        # shellcheck disable=SC2016
        printf 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] %s %s main\n' \
            "$(apt-get indextargets --format '$(REPO_URI)' 'Created-By: Packages' | head -n 1)" "$suite" >"$folder/sources.list"
        : >"$folder/status.new"
        apt-get "${options[@]}" -o "Dir::State::status=$folder/status.new" update >>"$(log_file apt)" 2>&1 ||
            die "apt does not get the packages of Debian $suite: see $(log_file apt)"
        mv "$folder/status.new" "$folder/status"
    fi
    # What the caller says of it holds.
    apt-get "${options[@]}" "$@"
}

# unpack_debian SUITE DIR PACKAGE...: the files of these packages alone.
unpack_debian() {
    local suite=$1 dir=$2 archives package
    shift 2
    archives=$(mktemp -d "$(cache_dir)/tmp/debs.XXXXXX")
    (cd "$archives" && apt_of "$suite" download "$@") >>"$(log_file apt)" 2>&1 || die "apt cannot download $*: see $(log_file apt)"
    for package in "$archives"/*.deb; do dpkg-deb --extract "$package" "$dir"; done
    rm -rf "$archives"
}

# debian_programs DIR SUITE PACKAGE[,PACKAGE...] FILE:[NAME]...: programs of packages, under the names that releases give them.
debian_programs() {
    local dir=$1 suite=$2 packages=$3 root=$1/root pair
    shift 3
    mkdir "$root"
    # shellcheck disable=SC2086
    unpack_debian "$suite" "$root" ${packages//,/ }
    for pair; do
        # shellcheck disable=SC2086
        mv "$root"/${pair%%:*} "$dir/${pair#*:}"
    done
    rm -rf "$root"
}

# --- conda-forge ----------------------------------------------------------------------------------------------------------

# conda_programs DIR PACKAGE=VERSION...: the programs of packages, by the library of conda's own makers.
conda_programs() {
    local dir=$1 python attempt
    shift
    build_once rattler "$rattler_version" fetch_rattler
    python=$(built rattler "$rattler_version")/bin/python
    # The library crashes now and then.
    for attempt in 1 2 3; do
        rm -rf "$dir/all"
        "$python" "$scripts/lib/conda.py" "$dir/all" "$(cache_dir)/conda" "$@" >>"$(log_file conda)" 2>&1 && break
        [[ $attempt -lt 3 ]] || die "$* cannot be fetched from conda-forge: see $(log_file conda)"
    done
    find "$dir/all/bin" -maxdepth 1 -type f -exec mv -t "$dir" {} +
    rm -rf "$dir/all"
}

fetch_rattler() {
    need_packages python3-venv
    # shellcheck disable=SC2015
    /usr/bin/python3 -m venv "$2" >"$(log_file rattler)" 2>&1 &&
        "$2/bin/python" -m pip install --quiet "py-rattler==$1" >>"$(log_file rattler)" 2>&1 ||
        die "py-rattler cannot be installed: see $(log_file rattler)"
}

# is_published_kubernetes VERSION
is_published_kubernetes() { [[ " ${published_kubernetes[*]} " == *" $1 "* ]]; }
