//! Tests the load balancers in front of the API servers, and switching from one to another.

use super::create::outline;
use super::{cluster, nothing, planned_for, with_inputs};
use crate::cluster::{Cluster, LoadBalancer};
use crate::host::Part;
use crate::plan::{Plan, Task};

fn with(balancer: LoadBalancer) -> Cluster {
    let mut cluster = cluster();
    let endpoint = &mut cluster.spec.control_plane_endpoint;
    endpoint.internal_loadbalancer = balancer;
    endpoint.address = "192.0.2.100".into();
    cluster
}

/// Lists the changes to files below these directories and to `/etc/hosts`, one per line.
fn files(plan: &Plan, host: &str) -> String {
    let tasks = plan.stages.iter().flat_map(|stage| stage.tasks.iter().map(move |task| (&stage.name, task)));
    let mut text = String::new();
    for (stage, task) in tasks {
        let Task::Host { host: name, steps } = task else { continue };
        for part in steps.iter().flat_map(|step| &step.parts).filter(|_| name == host) {
            let line = match part {
                Part::File(file) if is_of_endpoint(&file.path) => format!("write {}", file.path),
                Part::Absent(absent) if is_of_endpoint(&absent.path) => format!("remove {}", absent.path),
                Part::Block(block) if block.marker == "endpoint" => block.content.trim().to_owned(),
                _ => continue,
            };
            text.push_str(&format!("{stage}: {line}\n"));
        }
    }
    text
}

fn is_of_endpoint(path: &str) -> bool {
    path.starts_with("/etc/kubekey/") || path.starts_with("/etc/kubernetes/manifests/")
}

#[test]
fn a_virtual_address_is_raised_before_workers_are_led_to_it() {
    let plan = planned_for(&with(LoadBalancer::Keepalived), nothing);
    let outline = outline(&plan);
    assert!(outline.contains("virtual-address: node1 node2 node3 after init, join\n"), "{outline}");
    assert!(outline.contains("endpoint: node1 node2 node3 node4 after init, join, virtual-address\n"), "{outline}");
    insta::assert_snapshot!(files(&plan, "node2"), @r"
    os: 192.0.2.11 lb.kubesphere.local
    virtual-address: 192.0.2.12 lb.kubesphere.local
    virtual-address: write /etc/kubekey/keepalived/interface.conf
    virtual-address: write /etc/kubekey/keepalived/keepalived.conf
    virtual-address: write /etc/kubekey/keepalived/check.sh
    virtual-address: write /etc/kubernetes/manifests/keepalived.yaml
    endpoint: 192.0.2.12 lb.kubesphere.local
    endpoint: remove /etc/kubernetes/manifests/haproxy.yaml
    endpoint: remove /etc/kubekey/haproxy
    endpoint: remove /etc/kubernetes/manifests/kube-vip.yaml
    endpoint: remove /etc/kubekey/kube-vip
    ");
    insta::assert_snapshot!(files(&plan, "node4"), @r"
    os: 192.0.2.11 lb.kubesphere.local
    endpoint: 192.0.2.100 lb.kubesphere.local
    endpoint: remove /etc/kubernetes/manifests/haproxy.yaml
    endpoint: remove /etc/kubekey/haproxy
    endpoint: remove /etc/kubernetes/manifests/keepalived.yaml
    endpoint: remove /etc/kubekey/keepalived
    endpoint: remove /etc/kubernetes/manifests/kube-vip.yaml
    endpoint: remove /etc/kubekey/kube-vip
    ");
}

/// While the file's first control plane rejoins, the endpoint name points elsewhere on every host, including the registry's.
#[test]
fn only_workers_wait_for_an_answer_at_the_virtual_address() {
    with_inputs(&with(LoadBalancer::Keepalived), |inputs| {
        let asks = |host: &crate::cluster::Host| {
            let step = crate::install::endpoint::install(inputs, host).unwrap();
            format!("{:?}", step.parts).contains("https://192.0.2.100:6443")
        };
        let asking: Vec<&str> =
            inputs.cluster.spec.hosts.iter().filter(|host| asks(host)).map(|host| host.name.as_str()).collect();
        assert_eq!(asking, ["node4"]);
    });
}

#[test]
fn keepalived_tells_the_other_control_planes() {
    with_inputs(&with(LoadBalancer::Keepalived), |inputs| {
        let host = inputs.cluster.control_planes()[1];
        let step = crate::install::endpoint::raise(inputs, host).unwrap().unwrap();
        let settings = step.parts.iter().find_map(|part| match part {
            Part::File(file) if file.path.ends_with("/keepalived.conf") => Some(file.content.expose()),
            _ => None,
        });
        insta::assert_snapshot!(settings.unwrap(), @r#"
        # The virtual address of the API servers: one host has it, another one takes it within seconds.
        include /etc/keepalived/interface.conf

        global_defs {
            router_id node2
            script_user root
            enable_script_security
            # Switches and neighbours that have forgotten who has the address learn it again.
            vrrp_garp_master_refresh 60
        }

        vrrp_script api_server {
            script "/etc/keepalived/check.sh"
            interval 1
            timeout 3
            fall 2
            rise 2
        }

        vrrp_instance api_server {
            # Whoever has the address keeps it: nothing moves because a host comes back.
            state BACKUP
            nopreempt
            interface $INTERFACE
            virtual_router_id 100
            priority 112
            advert_int 1
            unicast_src_ip 192.0.2.12
            unicast_peer {
                192.0.2.11
                192.0.2.13
            }
            virtual_ipaddress {
                192.0.2.100/32 dev $INTERFACE
            }
            track_script {
                api_server
            }
        }
        "#);
    });
}

#[test]
fn kube_vip_asks_the_api_server_of_its_own_host() {
    with_inputs(&with(LoadBalancer::KubeVip), |inputs| {
        let host = inputs.cluster.control_planes()[0];
        let step = crate::install::endpoint::raise(inputs, host).unwrap().unwrap();
        let texts: Vec<&str> = step
            .parts
            .iter()
            .filter_map(|part| match part {
                Part::File(file) => Some(file.content.expose()),
                Part::Block(block) => Some(&*block.content),
                _ => None,
            })
            .collect();
        insta::assert_snapshot!(texts.join("---\n"), @r#"
        192.0.2.11 lb.kubesphere.local
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: kube-vip
          namespace: kube-system
          labels:
            app.kubernetes.io/name: kube-vip
            app.kubernetes.io/managed-by: kk
          annotations:
            # Changes with the settings below.
            kk.dev/config-sha256: be1eb2f396c14f91f868cc249ee6e9efcbc135a1fba5fa7a50426a47fed4d842
        spec:
          hostNetwork: true
          dnsPolicy: Default
          priorityClassName: system-node-critical
          # By this name kube-vip asks the API server of its host, whose certificate has it.
          hostAliases:
            - ip: 127.0.0.1
              hostnames: [kubernetes]
          containers:
            - name: kube-vip
              image: ghcr.io/kube-vip/kube-vip:v1.2.3
              imagePullPolicy: IfNotPresent
              args: [manager]
              env:
                - {name: address, value: "192.0.2.100"}
                - {name: port, value: "6443"}
                - {name: vip_interface, value: "eth0"}
                - {name: vip_arp, value: "true"}
                # Releases before 1.0 know the length of the prefix as vip_cidr.
                - {name: vip_subnet, value: "32"}
                - {name: vip_cidr, value: "32"}
                - name: vip_nodename
                  valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
                - {name: cp_enable, value: "true"}
                - {name: cp_namespace, value: kube-system}
                - {name: vip_leaderelection, value: "true"}
                # Seconds. Another control plane takes the address within the first.
                - {name: vip_leaseduration, value: "5"}
                - {name: vip_renewdeadline, value: "3"}
                - {name: vip_retryperiod, value: "1"}
              securityContext:
                capabilities: {add: [NET_ADMIN, NET_RAW]}
              resources:
                requests: {cpu: 10m, memory: 32Mi}
              volumeMounts:
                - name: kubeconfig
                  mountPath: /etc/kubernetes/admin.conf
                  readOnly: true
          volumes:
            - name: kubeconfig
              hostPath:
                path: /etc/kubernetes/admin.conf
                type: File
        "#);
    });
}
