# shellcheck shell=bash
# The programs of the addons that kk brings, and their images. Built as components.sh builds those of a cluster.

# requires MODULE VERSION: the line of a go.mod.
requires() { printf 'require %s %s\n' "$1" "$(source_version "$1" "$2")"; }

# stamp VERSION: what Prometheus' programs say of themselves.
stamp() { printf -- '-X github.com/prometheus/common/version.Version=%s' "${1#v}"; }

# The pages that Debian leaves out of both are replaced by ones of our own: the address of monitoring has something to show.
build_prometheus() {
    debian_programs "$2" forky prometheus,promtool usr/bin/{prometheus,promtool}:
}
build_alertmanager() {
    debian_programs "$2" forky prometheus-alertmanager usr/bin/prometheus-alertmanager:alertmanager usr/bin/amtool: \
        usr/share/prometheus/alertmanager/{default,email}.tmpl:
}
build_node_exporter() { debian_programs "$2" forky prometheus-node-exporter usr/bin/prometheus-node-exporter:node_exporter; }
build_vmalert() { debian_programs "$2" forky victoria-metrics usr/bin/vmalert:; }

build_kube_state_metrics() {
    local version=$1 dir=$2 module=k8s.io/kube-state-metrics/v2 source
    source=$(thinned "$dir" $module "$version")
    # Asking the API server who may read the metrics is an option that nothing here uses. For it half an API server is compiled.
    sed -i "s#sigs.k8s.io/controller-runtime/pkg/metrics/filters#$module/internal/filters#" "$dir/source/pkg/app/server.go"
    mkdir "$dir/source/internal/filters"
    cat >"$dir/source/internal/filters/filters.go" <<'FILTERS'
package filters

import (
	"errors"
	"net/http"

	"github.com/go-logr/logr"
	"k8s.io/client-go/rest"
)

type Filter func(logr.Logger, http.Handler) (http.Handler, error)

func WithAuthenticationAndAuthorization(*rest.Config, *http.Client) (Filter, error) {
	return nil, errors.New("this build has no authentication")
}
FILTERS
    go_build "$dir" "$(stamp "$version")" '' "$(with_shared "$module $version")
$source" $module
    rm -rf "$dir/source"
}

build_metrics_server() {
    local version=$1 dir=$2 module=sigs.k8s.io/metrics-server
    go_build "$dir" "-X k8s.io/client-go/pkg/version.gitVersion=$version" '' "$(requires $module "$version")" $module/cmd/metrics-server
}

build_node_problem_detector() {
    local version=$1 dir=$2 module=k8s.io/node-problem-detector
    # Without its exporter for a cloud.
    go_build "$dir" "-X $module/pkg/version.version=$version" disable_stackdriver_exporter "$(requires $module "$version")" $module/cmd/nodeproblemdetector
}

build_multus() {
    local version=$1 dir=$2 module=gopkg.in/k8snetworkplumbingwg/multus-cni.v4
    go_build "$dir" "-X $module/pkg/multus.version=$version" '' "$(requires $module "$version")" $module/cmd/{multus,thin_entrypoint}
}

build_kube_vip() {
    local version=$1 dir=$2 module=github.com/kube-vip/kube-vip
    go_build "$dir" "-X main.Version=$version" '' "$(requires $module "$version")" $module
}

build_local_path() {
    local version=$1 dir=$2 module=github.com/rancher/local-path-provisioner library=sigs.k8s.io/sig-storage-lib-external-provisioner source
    source=$(thinned "$dir" $module "$version")
    # Libraries that it names are published no more under these names: their successors do the same.
    sed -i -E "s#$library/v10#$library/v13#; s#github.com/Sirupsen#github.com/sirupsen#
        /NewProvisionController\(/,/\)/ s/klog.FromContext\(ctx\)/ctx/; s/opts\.SelectedNode$/selected(opts.SelectedNodeName)/" "$dir"/source/*.go
    cat >"$dir/source/selected.go" <<'SELECTED'
package main

import v1 "k8s.io/api/core/v1"

func selected(name string) *v1.Node {
	if name == "" {
		return nil
	}
	node := &v1.Node{}
	node.Name, node.Labels = name, map[string]string{KeyNode: name}
	return node
}
SELECTED
    rm -rf "$dir/source/vendor" "$dir/source/go.sum"
    printf 'module %s\ngo %s.0\n' $module "${go_version%.*}" >"$dir/source/go.mod"
    go_build "$dir" "-X main.VERSION=$version" '' "$(with_shared "$module $version")
$source
$(requires github.com/sirupsen/logrus v1.9.3)
$(requires github.com/urfave/cli v1.22.17)
$(requires github.com/pkg/errors v0.9.1)" $module
    rm -rf "$dir/source"
}

build_victoria_logs() {
    local version=$1 dir=$2 module=github.com/VictoriaMetrics/VictoriaLogs
    go_build "$dir" "-X github.com/VictoriaMetrics/VictoriaMetrics/lib/buildinfo.Version=victoria-logs-$version" '' \
        "$(requires $module "$version")" $module/app/{victoria-logs,vlagent}
}

# With its pages, which Debian leaves out and which show the dashboards.
build_victoria_metrics() {
    local version=$1 dir=$2 module=github.com/VictoriaMetrics/VictoriaMetrics
    go_build "$dir" "-X $module/lib/buildinfo.Version=victoria-metrics-$version" '' \
        "$(requires $module "$version")" $module/app/victoria-metrics
}

# addon_image REFERENCE COMPONENT BINARY PATH [CONFIG]: an image with one static program, where the published one has it.
# $built_from: what it was built from, if that is not the tag.
addon_image() {
    local reference=$1 component=$2 binary=$3 path=$4 more=${5:-null} version=${built_from:-${1##*:}}
    files_layer "$binary" "$version" "$(built "$component" "$version")/$binary:${path#/}"
    image "$reference" "$(runs "[\"$path\"]" "$more")" "$(built layer-static 1)" "$(built "layer-$binary" "$version")"
}

# The plugin is where thin_entrypoint takes it from.
build_multus_image() {
    local programs
    build_once multus "$multus_version" build_multus
    programs=$(built multus "$multus_version")
    files_layer multus "$multus_version" "$programs/multus:usr/src/multus-cni/bin/multus" "$programs/thin_entrypoint:thin_entrypoint"
    image "ghcr.io/k8snetworkplumbingwg/multus-cni:$multus_version" "$(runs '["/thin_entrypoint"]')" \
        "$(built layer-static 1)" "$(built layer-multus "$multus_version")"
}

# shared_image REFERENCE COMPONENT PROGRAM PATH [CONFIG [FILE:PATH...]]: the same for a program that needs a C library. In its base, /bin
# is a link to /usr/bin, which a folder of that name would hide.
shared_image() {
    local reference=$1 component=$2 program=$3 path=$4 more=${5:-null} version=${1##*:} target=${4#/}
    [[ $target != bin/* ]] || target=usr/$target
    files_layer "$program" "$version" "$(built "$component" "$version")/$program:$target" "${@:6}"
    image "$reference" "$(runs "[\"$path\"]" "$more")" "$(built layer-base bookworm)" "$(built "layer-$program" "$version")"
}

# What `addons: [monitoring]` brings.
build_monitoring() {
    local file victoria=docker.io/victoriametrics pages=usr/share/prometheus
    build_once node-exporter "$node_exporter_version" build_node_exporter
    build_once alertmanager "$alertmanager_version" build_alertmanager
    build_once prometheus "$prometheus_version" build_prometheus
    build_once victoria-metrics "$victoria_metrics_version" build_victoria_metrics
    build_once vmalert "$victoria_metrics_version" build_vmalert
    build_once kube-state-metrics "$kube_state_metrics_version" build_kube_state_metrics
    build_once local-path "$local_path_source" build_local_path

    files_layer prometheus "$prometheus_version" "$(built prometheus "$prometheus_version")/prometheus:usr/lib/prometheus/prometheus" \
        "$scripts/images/prometheus.sh:usr/bin/prometheus" "$scripts/images/prometheus.html:$pages/web/no-ui/index.html"
    image "quay.io/prometheus/prometheus:$prometheus_version" "$(runs '["/bin/prometheus"]' '{"WorkingDir":"/prometheus"}')" \
        "$(built layer-base bookworm)" "$(built layer-prometheus "$prometheus_version")"
    shared_image "quay.io/prometheus/alertmanager:$alertmanager_version" alertmanager alertmanager /bin/alertmanager null \
        "$scripts/images/alertmanager.html:$pages/alertmanager/no-ui/index.html" \
        "$(built alertmanager "$alertmanager_version")/default.tmpl:$pages/alertmanager/default.tmpl" \
        "$(built alertmanager "$alertmanager_version")/email.tmpl:$pages/alertmanager/email.tmpl"
    addon_image "$victoria/victoria-metrics:$victoria_metrics_version" victoria-metrics victoria-metrics /victoria-metrics-prod
    shared_image "$victoria/vmalert:$victoria_metrics_version" vmalert vmalert /vmalert-prod
    addon_image "registry.k8s.io/kube-state-metrics/kube-state-metrics:$kube_state_metrics_version" \
        kube-state-metrics kube-state-metrics /kube-state-metrics
    built_from=$local_path_source addon_image "docker.io/rancher/local-path-provisioner:$local_path_version" local-path local-path-provisioner /usr/bin/local-path-provisioner

    file=github.com/prometheus/node_exporter/releases/download/$node_exporter_version
    file+=/node_exporter-${node_exporter_version#v}.linux-amd64.tar.gz
    publish "$file" tgz_under "node_exporter-${node_exporter_version#v}.linux-amd64" \
        "$(built node-exporter "$node_exporter_version")" node_exporter
    publish "$(dirname "$file")/sha256sums.txt" checksum_line "$file"
}

# What `addons: [logging]` adds.
build_logging() {
    local victoria=docker.io/victoriametrics
    build_once victoria-logs "$victoria_logs_source" build_victoria_logs
    built_from=$victoria_logs_source addon_image "$victoria/victoria-logs:$victoria_logs_version" victoria-logs victoria-logs /victoria-logs-prod
    built_from=$victoria_logs_source addon_image "$victoria/vlagent:$victoria_logs_version" victoria-logs vlagent /vlagent-prod
}

# What raises a virtual address before the API servers.
build_virtual_address() {
    build_keepalived_image
    build_once kube-vip "$kube_vip_version" build_kube_vip
    # The published image has nothing beneath the program.
    files_layer kube-vip "$kube_vip_version" "$(built kube-vip "$kube_vip_version")/kube-vip:kube-vip"
    image "ghcr.io/kube-vip/kube-vip:$kube_vip_version" "$(runs '["/kube-vip"]')" "$(built layer-kube-vip "$kube_vip_version")"
}

# What single cases ask for besides.
build_more() {
    build_virtual_address
    build_multus_image
    build_kube_router_image
    build_once metrics-server "$metrics_server_version" build_metrics_server
    addon_image "registry.k8s.io/metrics-server/metrics-server:$metrics_server_version" metrics-server metrics-server /metrics-server
    build_once node-problem-detector "$node_problem_detector_version" build_node_problem_detector
    addon_image "registry.k8s.io/node-problem-detector/node-problem-detector:$node_problem_detector_version" \
        node-problem-detector nodeproblemdetector /node-problem-detector
    build_docker_release
}

# The engine for clusters whose runtime is Docker, with the adapter.
build_docker_release() {
    local file
    build_once docker "$docker_version" build_docker
    publish "download.docker.com/linux/static/stable/x86_64/docker-$docker_version.tgz" tgz "$(built docker "$docker_version")" docker
    file=github.com/docker/compose/releases/download/$compose_version/docker-compose-linux-x86_64
    publish "$file" cat "$(built docker "$docker_version")/docker-compose"
    publish "$file.sha256" checksum_line "$file"
    build_once cri-dockerd "$cri_dockerd_version" build_cri_dockerd
    publish "github.com/Mirantis/cri-dockerd/releases/download/$cri_dockerd_version/cri-dockerd-${cri_dockerd_version#v}.amd64.tgz" \
        tgz_under cri-dockerd "$(built cri-dockerd "$cri_dockerd_version")" cri-dockerd
}
