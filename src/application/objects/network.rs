//! Services, Ingresses, and the names of servers outside the cluster.

use std::collections::BTreeMap;

use serde_json::{Value, json};

use super::ApplicationObjects;
use crate::application::fill::KnownSettings;
use crate::application::{ExternalTarget, Port, Service};

const SERVICE: (&str, &str) = ("v1", "Service");

/// The Secret with the certificate for the addresses of an application.
pub fn tls_secret(application: &str) -> String {
    format!("{application}-tls")
}

/// Returns the name of the governing Service, under which the pods of a StatefulSet get their DNS names.
pub fn governing_service(name: &str, service: &Service) -> String {
    if service.stable_names { format!("{name}-pods") } else { name.to_owned() }
}

/// A NodePort Service opens all its ports on the nodes. So if only some ports have a node port, they get a second Service.
pub fn node_service(name: &str, service: &Service, known: &KnownSettings) -> Option<String> {
    let ports = service.all_ports();
    let open = ports.iter().filter(|port| node_port(port, known).is_some()).count();
    (open > 0 && open < ports.len()).then(|| format!("{name}-nodes"))
}

fn node_port(port: &Port, known: &KnownSettings) -> Option<u16> {
    known.word(&port.node_port).parse().ok()
}

impl ApplicationObjects<'_> {
    /// Returns the objects that expose the ports of a service inside and outside the cluster.
    pub(super) fn network(&self, name: &str, service: &Service) -> Vec<Value> {
        let ports = service.all_ports();
        let spec = |ports: &[Port], on_nodes: bool| {
            let mut spec = json!({ "selector": self.labels(name) });
            if on_nodes {
                spec["type"] = json!("NodePort");
            }
            spec["ports"] = ports.iter().map(|port| self.service_port(port, on_nodes)).collect();
            spec
        };
        let mut specs = Vec::new();
        let open: Vec<Port> = ports.iter().filter(|port| node_port(port, self.known).is_some()).cloned().collect();
        if !ports.is_empty() {
            specs.push((name.to_owned(), spec(&ports, open.len() == ports.len())));
        }
        specs.extend(node_service(name, service, self.known).map(|nodes| (nodes, spec(&open, true))));
        if service.stable_names {
            let headless = json!({ "clusterIP": "None", "publishNotReadyAddresses": true });
            specs.push((governing_service(name, service), super::with(spec(&ports, false), headless)));
        }
        let services = specs.into_iter().map(|(own, spec)| self.object(SERVICE, &own, name, json!({ "spec": spec })));
        services.chain(self.ingress(name, &ports)).collect()
    }

    fn service_port(&self, port: &Port, on_nodes: bool) -> Value {
        let mut entry = json!({ "name": port.name, "port": port.port, "targetPort": port.port });
        if !port.protocol.is_tcp() {
            entry["protocol"] = json!(port.protocol.name());
        }
        if let Some(number) = node_port(port, self.known).filter(|_| on_nodes) {
            entry["nodePort"] = json!(number);
        }
        entry
    }

    fn ingress(&self, name: &str, ports: &[Port]) -> Option<Value> {
        let mut hosts: BTreeMap<String, Vec<Value>> = BTreeMap::new();
        for port in ports {
            let path = Some(self.known.word(&port.path)).filter(|path| !path.is_empty());
            let backend = json!({ "service": { "name": name, "port": { "number": port.port } } });
            let path = json!({ "path": path.as_deref().unwrap_or("/"), "pathType": "Prefix", "backend": backend });
            hosts.entry(self.known.word(&port.address)).or_default().push(path);
        }
        hosts.remove("");
        let rules: Vec<Value> =
            hosts.iter().map(|(host, paths)| json!({ "host": host, "http": { "paths": paths } })).collect();
        let mut spec = json!({ "rules": rules });
        if let Some(class) = &self.cluster.ingress_class {
            spec["ingressClassName"] = json!(class);
        }
        if self.record.application.uses_https(self.known) {
            spec["tls"] = json!([{ "hosts": hosts.keys().collect::<Vec<_>>(), "secretName": tls_secret(self.name) }]);
        }
        (!hosts.is_empty())
            .then(|| self.object(("networking.k8s.io/v1", "Ingress"), name, name, json!({ "spec": spec })))
    }

    /// A Service for each server outside the cluster.
    pub(super) fn externals(&self) -> Vec<Value> {
        let mut objects = Vec::new();
        for (name, external) in
            self.record.application.external.iter().filter(|(_, one)| self.known.is_wanted(&one.when))
        {
            let ports = json!([{ "name": "main", "port": external.port }]);
            let service = |spec: Value| self.object(SERVICE, name, name, json!({ "spec": spec }));
            match external.target(self.known) {
                Some(ExternalTarget::Name(host)) => {
                    objects.push(service(json!({ "type": "ExternalName", "externalName": host, "ports": ports })));
                }
                Some(ExternalTarget::Addresses(sockets)) => {
                    objects.push(service(json!({ "type": "ClusterIP", "ports": ports })));
                    // An EndpointSlice has one port and one address family, which is immutable.
                    for (index, socket) in sockets.iter().enumerate() {
                        let family = if socket.is_ipv4() { "IPv4" } else { "IPv6" };
                        let fields = json!({
                            "addressType": family,
                            "ports": [{ "name": "main", "port": socket.port() }],
                            "endpoints": [{ "addresses": [socket.ip()] }],
                        });
                        let own = format!("{name}-{}-{index}", family.to_lowercase());
                        let mut slice = self.object(("discovery.k8s.io/v1", "EndpointSlice"), &own, name, fields);
                        slice["metadata"]["labels"]["kubernetes.io/service-name"] = json!(name);
                        objects.push(slice);
                    }
                }
                // An invalid address is rejected before any object is used.
                None => {}
            }
        }
        objects
    }
}
