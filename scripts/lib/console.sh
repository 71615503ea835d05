# shellcheck shell=bash
# Headlamp, for the case console. Its makers publish it as an image alone.

headlamp_image=ghcr.io/headlamp-k8s/headlamp

# KK_HEADLAMP_IMAGE names a copy as skopeo reads it, for machines that do not reach the original.
fetch_headlamp() {
    local source=${KK_HEADLAMP_IMAGE:-docker://$headlamp_image:$1}
    need_packages skopeo
    skopeo copy --quiet --override-arch amd64 "$source" "oci:$2:image" || die "$source cannot be copied: name a copy of it in KK_HEADLAMP_IMAGE"
}

build_console() { build_once "image/$headlamp_image" "$headlamp_version" fetch_headlamp; }
