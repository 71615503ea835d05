# Calico, with the Kubernetes API as its datastore. Its own kinds first; it checks what is written there itself.
{% for kind in kinds %}
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: {{ kind.plural }}.{{ kind.group }}
  labels: {app.kubernetes.io/managed-by: kk}
{% if kind.approved %}
  annotations: {api-approved.kubernetes.io: {{ kind.approved | tojson }}}
{% endif %}
spec:
  group: {{ kind.group }}
  scope: {{ kind.scope }}
  names: {kind: {{ kind.name }}, listKind: {{ kind.name }}List, plural: {{ kind.plural }}, singular: {{ kind.name | lower }}}
  versions:
    - name: {{ kind.version }}
      served: true
      storage: true
      schema:
        openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
---
{% endfor %}
{% for account in ["calico-node", "calico-cni-plugin", "calico-kube-controllers"] %}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ account }}
  namespace: kube-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ account }}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: {{ account }}}
subjects:
  - {kind: ServiceAccount, name: {{ account }}, namespace: kube-system}
---
{% endfor %}
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: calico-node
rules:
  # Tokens for the CNI plugin, which calico-node renews.
  - {apiGroups: [""], resources: [serviceaccounts/token], resourceNames: [calico-node, calico-cni-plugin], verbs: [create]}
  - {apiGroups: [""], resources: [pods, nodes, namespaces, serviceaccounts, endpoints, services], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [configmaps], verbs: [get]}
  # It notes the node's address and tunnel there, and that the network is available.
  - {apiGroups: [""], resources: [nodes/status], verbs: [patch, update]}
  - {apiGroups: [""], resources: [pods/status], verbs: [patch]}
  - {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch]}
  - {apiGroups: [networking.k8s.io, policy.networking.k8s.io], resources: ["*"], verbs: [list, watch]}
  - {apiGroups: [apps], resources: [daemonsets], verbs: [get]}
  - {apiGroups: [crd.projectcalico.org], resources: ["*"], verbs: [get, list, watch]}
  - apiGroups: [crd.projectcalico.org]
    resources: [ippools, felixconfigurations, clusterinformations, bgpconfigurations, bgppeers, caliconodestatuses, ipamconfigs, tiers]
    verbs: [create, update]
  - {apiGroups: [crd.projectcalico.org], resources: [blockaffinities, ipamblocks, ipamhandles], verbs: [create, update, delete]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: calico-cni-plugin
rules:
  - {apiGroups: [""], resources: [pods, nodes, namespaces], verbs: [get]}
  - {apiGroups: [""], resources: [pods/status], verbs: [patch]}
  - apiGroups: [crd.projectcalico.org]
    resources: [clusterinformations, ippools, ipreservations]
    verbs: [get, list]
  - {apiGroups: [crd.projectcalico.org], resources: [ipamconfigs], verbs: [get, create]}
  - apiGroups: [crd.projectcalico.org]
    resources: [blockaffinities, ipamblocks, ipamhandles]
    verbs: [get, list, create, update, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: calico-kube-controllers
rules:
  - {apiGroups: [""], resources: [nodes, pods, namespaces, services, serviceaccounts], verbs: [get, list, watch]}
  - {apiGroups: [networking.k8s.io], resources: [networkpolicies], verbs: [get, list, watch]}
  - {apiGroups: [apps], resources: [daemonsets], resourceNames: [calico-node], verbs: [get]}
  # It frees addresses of nodes and pods that are gone, and keeps Calico's own settings.
  - {apiGroups: [crd.projectcalico.org], resources: ["*"], verbs: [get, list, watch, create, update, delete]}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: calico-config
  namespace: kube-system
data:
  calico_backend: {{ backend }}
  veth_mtu: "{{ mtu }}"
  typha_service_name: {{ "calico-typha" if typha else "none" }}
  cni_network_config: |
    {
      "name": "k8s-pod-network",
      "cniVersion": "0.3.1",
      "plugins": [
        {
          "type": "calico",
          "log_level": "info",
          "log_file_path": "/var/log/calico/cni/cni.log",
          "datastore_type": "kubernetes",
          "nodename": "__KUBERNETES_NODE_NAME__",
          "mtu": __CNI_MTU__,
          "ipam": {"type": "calico-ipam"{% if ipv6 %}, "assign_ipv4": "true", "assign_ipv6": "true"{% endif %}},
          "policy": {"type": "k8s"},
          "kubernetes": {"kubeconfig": "__KUBECONFIG_FILEPATH__"}
        },
        {"type": "portmap", "snat": true, "capabilities": {"portMappings": true}},
        {"type": "bandwidth", "capabilities": {"bandwidth": true}}
      ]
    }
---
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: calico-node
  namespace: kube-system
  labels: {k8s-app: calico-node, app.kubernetes.io/managed-by: kk}
spec:
  selector:
    matchLabels: {k8s-app: calico-node}
  template:
    metadata:
      labels: {k8s-app: calico-node}
    spec:
      hostNetwork: true
      priorityClassName: system-node-critical
      serviceAccountName: calico-node
      # Routes and rules stay while a pod is replaced.
      terminationGracePeriodSeconds: 0
      tolerations:
        - operator: Exists
      nodeSelector:
        kubernetes.io/os: linux
      initContainers:
        - name: install-cni
          image: {{ images.cni }}
          command: [/opt/cni/bin/install]
          env:
            - {name: CNI_CONF_NAME, value: 10-calico.conflist}
            - name: CNI_NETWORK_CONFIG
              valueFrom: {configMapKeyRef: {name: calico-config, key: cni_network_config}}
            - name: KUBERNETES_NODE_NAME
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            - name: CNI_MTU
              valueFrom: {configMapKeyRef: {name: calico-config, key: veth_mtu}}
            - {name: SLEEP, value: "false"}
            # The image has its own copies of these, and the hosts have those of the bundle.
            - {name: SKIP_CNI_BINARIES, value: "bandwidth,host-local,loopback,portmap,tuning"}
          securityContext: {privileged: true}
          volumeMounts:
            - {name: cni-plugins, mountPath: /host/opt/cni/bin}
            - {name: cni, mountPath: /host/etc/cni/net.d}
      containers:
        - name: calico-node
          image: {{ images.node }}
          env:
            - {name: DATASTORE_TYPE, value: kubernetes}
            - {name: WAIT_FOR_DATASTORE, value: "true"}
            - name: NODENAME
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            - name: CALICO_NETWORKING_BACKEND
              valueFrom: {configMapKeyRef: {name: calico-config, key: calico_backend}}
            - {name: CLUSTER_TYPE, value: "k8s{% if backend == "bird" %},bgp{% endif %}"}
            - {name: IP, value: autodetect}
            - {name: IP_AUTODETECTION_METHOD, value: {{ detection | tojson }}}
{% if ipv6 %}
            - {name: IP6, value: autodetect}
            - {name: IP6_AUTODETECTION_METHOD, value: {{ detection | tojson }}}
{% endif %}
{% if typha %}
            - name: FELIX_TYPHAK8SSERVICENAME
              valueFrom: {configMapKeyRef: {name: calico-config, key: typha_service_name}}
{% endif %}
{% if pool %}
            # What the pool of addresses is made with, at the first start alone.
            - {name: CALICO_IPV4POOL_CIDR, value: "{{ pool.range }}"}
            - {name: CALICO_IPV4POOL_BLOCK_SIZE, value: "{{ pool.block }}"}
            - {name: CALICO_IPV4POOL_IPIP, value: {{ pool.ipip }}}
            - {name: CALICO_IPV4POOL_VXLAN, value: {{ pool.vxlan }}}
            - {name: CALICO_IPV4POOL_NAT_OUTGOING, value: "{{ pool.nat | tojson }}"}
{% if pool.ipv6 %}
            - {name: CALICO_IPV6POOL_CIDR, value: "{{ pool.ipv6 }}"}
            - {name: CALICO_IPV6POOL_VXLAN, value: {{ pool.vxlan }}}
            - {name: CALICO_IPV6POOL_NAT_OUTGOING, value: "{{ pool.nat_v6 | tojson }}"}
{% endif %}
{% else %}
            - {name: NO_DEFAULT_POOLS, value: "true"}
{% endif %}
{% for tunnel in ["IPINIP", "VXLAN", "WIREGUARD"] %}
            - name: FELIX_{{ tunnel }}MTU
              valueFrom: {configMapKeyRef: {name: calico-config, key: veth_mtu}}
{% endfor %}
            - {name: CALICO_DISABLE_FILE_LOGGING, value: "true"}
            # Pods reach their own host, as with other plugins.
            - {name: FELIX_DEFAULTENDPOINTTOHOSTACTION, value: ACCEPT}
            - {name: FELIX_IPV6SUPPORT, value: "{{ ipv6 | tojson }}"}
            - {name: FELIX_HEALTHENABLED, value: "true"}
            - {name: FELIX_HEALTHPORT, value: "{{ health_port }}"}
            # Nothing leaves the gap.
            - {name: FELIX_USAGEREPORTINGENABLED, value: "false"}
          lifecycle:
            preStop: {exec: {command: [/bin/calico-node, -shutdown]}}
          livenessProbe:
            exec: {command: [/bin/calico-node, -felix-live{% if backend == "bird" %}, -bird-live{% endif %}]}
            initialDelaySeconds: 10
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            exec: {command: [/bin/calico-node, -felix-ready{% if backend == "bird" %}, -bird-ready{% endif %}]}
            periodSeconds: 5
            timeoutSeconds: 10
          resources:
            requests: {cpu: 250m}
          securityContext: {privileged: true}
          volumeMounts:
            - {name: modules, mountPath: /lib/modules, readOnly: true}
            - {name: xtables-lock, mountPath: /run/xtables.lock}
            - {name: run, mountPath: /var/run/calico}
            - {name: state, mountPath: /var/lib/calico}
            - {name: cni, mountPath: /host/etc/cni/net.d}
            - {name: cni-log, mountPath: /var/log/calico/cni, readOnly: true}
      volumes:
        - name: modules
          hostPath: {path: /lib/modules}
        - name: xtables-lock
          hostPath: {path: /run/xtables.lock, type: FileOrCreate}
        - name: run
          hostPath: {path: /var/run/calico, type: DirectoryOrCreate}
        - name: state
          hostPath: {path: /var/lib/calico, type: DirectoryOrCreate}
        - name: cni-plugins
          hostPath: {path: /opt/cni/bin, type: DirectoryOrCreate}
        - name: cni
          hostPath: {path: /etc/cni/net.d, type: DirectoryOrCreate}
        - name: cni-log
          hostPath: {path: /var/log/calico/cni, type: DirectoryOrCreate}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: calico-kube-controllers
  namespace: kube-system
  labels: {k8s-app: calico-kube-controllers, app.kubernetes.io/managed-by: kk}
spec:
  # One is active at a time.
  replicas: {{ controllers.replicas }}
  strategy: {type: Recreate}
  selector:
    matchLabels: {k8s-app: calico-kube-controllers}
  template:
    metadata:
      labels: {k8s-app: calico-kube-controllers}
    spec:
      priorityClassName: system-cluster-critical
      serviceAccountName: calico-kube-controllers
      nodeSelector: {{ controllers.nodes | tojson }}
      tolerations:
        - {key: CriticalAddonsOnly, operator: Exists}
        - {key: node-role.kubernetes.io/control-plane, effect: NoSchedule}
        - {key: node-role.kubernetes.io/master, effect: NoSchedule}
      containers:
        - name: calico-kube-controllers
          image: {{ images.controllers }}
          env:
            - {name: ENABLED_CONTROLLERS, value: node}
            - {name: DATASTORE_TYPE, value: kubernetes}
          livenessProbe:
            exec: {command: [/usr/bin/check-status, -l]}
            initialDelaySeconds: 10
            periodSeconds: 10
            timeoutSeconds: 10
            failureThreshold: 6
          readinessProbe:
            exec: {command: [/usr/bin/check-status, -r]}
            periodSeconds: 5
            timeoutSeconds: 10
---
# A node is drained one at a time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: calico-kube-controllers
  namespace: kube-system
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {k8s-app: calico-kube-controllers}
{% if typha %}
---
# A cache in front of the API server, which each calico-node would watch otherwise.
apiVersion: v1
kind: Service
metadata:
  name: calico-typha
  namespace: kube-system
spec:
  selector: {k8s-app: calico-typha}
  ports:
    - {name: calico-typha, port: 5473, targetPort: calico-typha}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: calico-typha
  namespace: kube-system
  labels: {k8s-app: calico-typha, app.kubernetes.io/managed-by: kk}
spec:
  replicas: {{ typha.replicas }}
  # It takes a port of the host: where as many run as hosts fit, a new one has no place before an old one goes.
  strategy: {rollingUpdate: {maxUnavailable: 1}}
  selector:
    matchLabels: {k8s-app: calico-typha}
  template:
    metadata:
      labels: {k8s-app: calico-typha}
    spec:
      # Without it no pod gets a network.
      hostNetwork: true
      priorityClassName: system-cluster-critical
      serviceAccountName: calico-node
      nodeSelector: {{ typha.nodes | tojson }}
      tolerations:
        - operator: Exists
      securityContext: {fsGroup: 65534}
      containers:
        - name: calico-typha
          image: {{ images.typha }}
          ports:
            - {name: calico-typha, containerPort: 5473}
          env:
            - {name: TYPHA_DATASTORETYPE, value: kubernetes}
            - {name: TYPHA_CONNECTIONREBALANCINGMODE, value: kubernetes}
            - {name: TYPHA_LOGFILEPATH, value: none}
            - {name: TYPHA_LOGSEVERITYSYS, value: none}
            - {name: TYPHA_HEALTHENABLED, value: "true"}
          livenessProbe:
            httpGet: {path: /liveness, port: 9098, host: localhost}
            initialDelaySeconds: 30
            periodSeconds: 30
            timeoutSeconds: 10
          readinessProbe:
            httpGet: {path: /readiness, port: 9098, host: localhost}
            periodSeconds: 5
            timeoutSeconds: 10
          securityContext: {runAsNonRoot: true, allowPrivilegeEscalation: false}
{% endif %}
