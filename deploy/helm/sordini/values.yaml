# The defaults run three nodes, each of which is a broker and a controller with its own volume.
# docs/operations/kubernetes.md explains the options. Unknown keys are rejected.

image:
  repository: ghcr.io/sordini/sordini
  # The default is the chart's appVersion.
  tag: ""
  pullPolicy: IfNotPresent
  # The names of Secrets with the registry's credentials.
  pullSecrets: []

# Replaces the prefix of the object names, which is otherwise derived from the release's name. It
# cannot change after the installation.
fullnameOverride: ""
clusterDomain: cluster.local
# Labels for all objects and pods, but not for volumes. A change restarts the nodes one at a time.
commonLabels: {}

# The voters of the Raft quorum. Their node ids are 0, 1, 2 and so on.
controller:
  # 1, 3, 5 or 7. It cannot change after the installation; use broker.replicaCount to grow.
  replicaCount: 3
  # If true, these nodes hold no partitions, and broker.replicaCount must be at least 1.
  controllerOnly: false
  # These override the top-level values of the same name.
  resources: {}
  persistence: {}

# Nodes that are only brokers. Their node ids are 100, 101, 102 and so on.
broker:
  # An upgrade fills new brokers, and drains brokers before it removes them.
  replicaCount: 0
  # These override the top-level values of the same name.
  resources: {}
  persistence: {}

# Each node has its own volume, which outlives the pod and the release. An upgrade alone cannot change
# these values; see docs/operations/kubernetes.md#grow-a-volume.
persistence:
  size: 20Gi
  # Empty means the cluster's default class.
  storageClass: ""

# The bucket for continuous backups and tiered storage. See docs/operations/object-store.md.
objectStore:
  # For example s3://BUCKET/PREFIX?region=eu-west-1, or ?endpoint=URL for another vendor.
  url: ""
  # A Secret with the keys AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. A role needs none.
  existingSecret: ""

# The nodes' service account.
serviceAccount:
  # For example eks.amazonaws.com/role-arn, which gives the nodes a role for the bucket.
  annotations: {}

# A pod runs one broker, which uses little more than one core. For a busy cluster, request 2 CPUs and
# add pods. There is no CPU limit, because throttling delays every request. Memory that the process
# does not use serves as page cache.
resources:
  requests:
    cpu: 250m
    memory: 1Gi
  limits:
    memory: 2Gi

# Server settings for all nodes, such as `log.retention.hours: 72`. A change restarts the nodes one
# at a time. Topics default to one replica on each broker, up to 3, and follow when you scale.
extraConfig: {}
# Environment variables for all nodes, in the format of a container's `env`.
extraEnvVars: []
# More `volumes` for the nodes' pods, and more `volumeMounts` for the server's container.
extraVolumes: []
extraVolumeMounts: []
# More `containers` for the nodes' pods. They may mount extraVolumes, and the node's volume `data`.
# Kubernetes stops them while the server still waits to stop, unless they have a preStop hook.
sidecars: []

# Before an upgrade, a hook starts empty nodes with the new image, settings, variables and volumes.
# Skip it if the nodes need a sidecar to start, or a Secret that the same upgrade creates.
skipTrial: false

# A protocol is PLAINTEXT, SSL, SASL_PLAINTEXT or SASL_SSL. If a listener uses TLS, the nodes use
# mutual TLS with each other. Otherwise, if a listener uses SASL, they log in to each other.
listeners:
  # Port 9092, for clients inside the Kubernetes cluster.
  client:
    protocol: PLAINTEXT
  # Port 9095, for externalAccess. Empty means the protocol of the client listener.
  external:
    protocol: ""

tls:
  # A Secret with tls.crt, tls.key and ca.crt, as cert-manager writes it. The nodes reload it.
  # The certificate needs a subject that only the nodes have (commonName in cert-manager).
  existingSecret: ""
  # With `required`, clients of an SSL listener need a certificate from the same CA.
  sslClientAuth: none

sasl:
  client:
    # SCRAM users to create besides the super user `admin`. Each upgrade sets their passwords.
    users: []
  # A Secret with one key for each user, including `admin`. If no listener uses TLS, it also needs
  # the key `node`, with the password that the nodes use with each other. That password must not
  # contain a double quote, a backslash or a line break.
  existingSecret: ""
  # The same keys as a map, from which the chart creates the Secret. It never generates passwords.
  passwords: {}

acls:
  # With ACLs, a user other than `admin` may do only what `sordini acl allow` has granted. Without
  # them, every user may do everything, even change the password of `admin`. `auto` enables them if
  # clients log in or present certificates. To enable them in an installed release, use `true`.
  enabled: auto

provisioning:
  # Topics to create after each installation or upgrade. Existing topics are not changed.
  # The hook fails if one has another cleanup.policy, or a default that keeps less than its `config`.
  #   - name: orders
  #     partitions: 6
  #     config: { cleanup.policy: compact }
  topics: []

# Sets broker.rack to a label of the pod's Kubernetes node, and spreads the pods over its values.
# This creates a ClusterRole that may read nodes.
rackAwareness:
  enabled: false
  topologyKey: topology.kubernetes.io/zone

# Gives each broker a Service of its own, for clients outside the Kubernetes cluster.
externalAccess:
  enabled: false
  # Allows these Services, or a console Service other than ClusterIP, without TLS or without logins.
  allowInsecure: false
  # The host that a broker advertises, in which {id} stands for its node id. If it is empty, a
  # broker advertises the address of its load balancer, or the IP address of its Kubernetes node.
  host: ""
  service:
    # LoadBalancer or NodePort.
    type: LoadBalancer
    # With NodePort, a broker's port is this number plus its node id: 30000 gives broker 100 the port
    # 30100. With 0, Kubernetes chooses. After a change, a broker is unreachable from outside until
    # the upgrade has restarted it.
    nodePortBase: 0
    # {id} stands for the node id here too, for example in a host name for ExternalDNS.
    annotations: {}
    loadBalancerSourceRanges: []

# The web console, which every broker serves. Without SASL or client certificates it has no login.
console:
  enabled: true
  service:
    type: ClusterIP
    # With NodePort, a fixed port. With 0, Kubernetes chooses.
    nodePort: 0
    annotations: {}

metrics:
  # This needs the Prometheus Operator. With SASL, Prometheus logs in as `metrics`, which must be in
  # sasl.client.users. The chart allows that user only to describe the cluster.
  serviceMonitor:
    enabled: false
    interval: 15s
    # The labels by which your Prometheus selects ServiceMonitors.
    labels: {}
    # If clients use only certificates, Prometheus needs its own, from the same CA.
    certificate:
      # A Secret with tls.crt and tls.key.
      existingSecret: ""
      # For example User:CN=prometheus. The chart allows it only to describe the cluster.
      principal: ""

# Closes the ports between the nodes to all other pods. The lists have the format of a rule's `from`.
networkPolicy:
  enabled: false
  # The peers that may reach the client listener and the HTTP port. The default is this namespace.
  clients:
    - podSelector: {}
  # The peers that may reach only the HTTP port, such as Prometheus or an ingress controller.
  httpClients: []

# Lets Kubernetes evict only one node at a time.
pdb:
  create: true

# A stopping pod waits until the cluster can spare it, for all but the last 45 s of this period.
# The pods of `broker` restart after the controllers, so they get one more period for each controller.
terminationGracePeriodSeconds: 300

# If this is empty, the pods prefer different Kubernetes nodes.
affinity: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}
# On OpenShift, set the three ids to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 1000
  fsGroup: 1000
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
