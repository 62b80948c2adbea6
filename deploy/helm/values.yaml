# A chart that depends on this one can switch it with "condition: flotilla.enabled". That value has no default, which would override tags.

# The image that you have built from deploy/Dockerfile and pushed, such as registry.example.com/flotilla:2.0.0. Required.
image: ""
# Names of secrets.
imagePullSecrets: []

# The number of nodes. Drain and remove the last ones before you lower it.
replicas: 3
# The first this many pods bootstrap the cluster, and later ones join through them. It never changes.
initialNodes: 3

# The volume of each node. Use local SSDs. Kubernetes lets you change neither value later, so resize the claims themselves.
storage:
  size: 10Gi
  # Empty: the default class.
  className: ""

# The heap is half of the memory. A MapReduce task may use 512 MiB, and 1 GiB from a memory of 6Gi on.
# There is no CPU limit, because a throttled leader misses its heartbeats.
resources:
  cpu: 2
  memory: 4Gi

# true: spreads the pods over zones, and each group's replicas too. Pods need the label topology.kubernetes.io/zone, which
# Kubernetes sets from version 1.35 on.
zones: false
# true: two nodes may run on one machine. Only for trials.
shareMachines: false
nodeSelector: {}
tolerations: []
# The group that owns the volumes. Set it to null on OpenShift, which chooses one.
fsGroup: 10001

tls:
  # The secret with the nodes' tls.crt, tls.key and ca.crt. It grants full access, so give clients only ca.crt. Empty: NAME-tls.
  secret: ""
  # With a name, cert-manager creates that secret from this issuer, which must be a CA of your own.
  issuer: { name: "", kind: Issuer }
  # A secret whose ca.crt signs the certificates of etcd's and ZooKeeper's clients. ZooKeeper admits each of them.
  clientCaSecret: ""

etcd:
  enabled: false
zookeeper:
  # Needs tls.clientCaSecret or saslSecret.
  enabled: false
  # A secret whose key users has a line NAME:PASSWORD for each user.
  saslSecret: ""
s3:
  enabled: false

# Other settings of conf/application.conf, such as: flotilla.etcd.retention: 1h
settings: {}

backup:
  enabled: false
  schedule: "0 2 * * *"
  # The secret with REPOSITORY, FLOTILLA_ACCESS_TOKEN, AWS_ENDPOINT_URL, AWS_REGION, AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.
  # Empty: NAME-backup.
  secret: ""
  # The secret with backup.key. Keep a copy outside Kubernetes. Empty: NAME-backup-key.
  keySecret: ""
  # A secret whose ca.crt signs the S3 store's certificate. Empty: a public CA does.
  caSecret: ""
  keepDaily: 7
  keepWeekly: 4

# true: a new cluster serves no clients, and makes no backups, until you have restored one into it. Then set it to false.
awaitRestore: false

# A PodMonitor, and a PrometheusRule with Flotilla's alerts. They need the Prometheus Operator.
monitoring:
  enabled: false
  # The secret whose key token is that of any user. Empty: NAME-metrics.
  tokenSecret: ""
  # The labels by which your Prometheus selects both objects.
  labels: {}
