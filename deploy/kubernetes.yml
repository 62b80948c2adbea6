# Three nodes with REST, TLS and access control. They need the secret flotilla-tls: see docs/deploy.md.
# The chart in helm/ also offers etcd, ZooKeeper and S3.

# Gives each pod a stable DNS name.
apiVersion: v1
kind: Service
metadata:
  name: flotilla
spec:
  clusterIP: None
  # No node is ready before all initial nodes have found each other by these names.
  publishNotReadyAddresses: true
  selector: { app.kubernetes.io/name: flotilla }
  ports:
    - { name: https, port: 8080 }
    - { name: remoting, port: 7355 }
    - { name: shuffle, port: 7356 }
    - { name: links, port: 7357 }
---
# For REST clients. It routes only to nodes that pass the readinessProbe.
apiVersion: v1
kind: Service
metadata:
  name: flotilla-api
spec:
  selector: { app.kubernetes.io/name: flotilla }
  ports:
    - { name: https, port: 8080, targetPort: https }
---
# A group of three replicas keeps its majority if one node is down.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: flotilla
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app.kubernetes.io/name: flotilla }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: flotilla
spec:
  serviceName: flotilla
  replicas: 3
  # Otherwise the second pod would wait until the first is ready, and the first needs the second for that.
  podManagementPolicy: Parallel
  # A rolling update would stop a pod even while another one is down. After a change, run the script update-pods.
  # The null removes the default that Kubernetes has stored for an earlier manifest.
  updateStrategy: { type: OnDelete, rollingUpdate: null }
  selector:
    matchLabels: { app.kubernetes.io/name: flotilla }
  template:
    metadata:
      labels: { app.kubernetes.io/name: flotilla }
    spec:
      # Otherwise Kubernetes sets variables such as FLOTILLA_API_PORT, and the node warns about each.
      enableServiceLinks: false
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 90
      securityContext:
        runAsNonRoot: true
        fsGroup: 10001
        # Otherwise each start would make the data folder and the local token group-accessible.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels: { app.kubernetes.io/name: flotilla }
      containers:
        - name: flotilla
          # Replace this with the name under which you have pushed the image. The domain below does not exist.
          image: registry.invalid/flotilla:2.0.0
          args: [node]
          env:
            - name: POD
              valueFrom: { fieldRef: { fieldPath: metadata.name } }
            - name: NAMESPACE
              valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
            - { name: DOMAIN, value: "flotilla.$(NAMESPACE).svc" }
            - { name: FLOTILLA_NODE_ID, value: "$(POD)" }
            - { name: FLOTILLA_REMOTING_HOST, value: "$(POD).$(DOMAIN)" }
            - { name: FLOTILLA_MAPREDUCE_SHUFFLE_HOST, value: "$(POD).$(DOMAIN)" }
            - { name: FLOTILLA_HTTP_ADVERTISED_URL, value: "https://$(POD).$(DOMAIN):8080" }
            # Keep this list if you add replicas. Additional pods join through these nodes.
            - name: FLOTILLA_CLUSTER_INITIAL_NODES
              value: >-
                flotilla-0=flotilla-0.$(DOMAIN):7355,
                flotilla-1=flotilla-1.$(DOMAIN):7355,
                flotilla-2=flotilla-2.$(DOMAIN):7355
            # Disable this once the cluster is ready. Otherwise pods that have all lost their volumes would bootstrap an empty one.
            - { name: FLOTILLA_CLUSTER_BOOTSTRAP, value: "on" }
            - { name: FLOTILLA_ACCESS, value: "on" }
            - { name: FLOTILLA_HTTP_TLS_CERTIFICATE, value: /etc/flotilla/tls.crt }
            - { name: FLOTILLA_HTTP_TLS_KEY, value: /etc/flotilla/tls.key }
            - { name: FLOTILLA_REMOTING_TLS_CERTIFICATE, value: /etc/flotilla/tls.crt }
            - { name: FLOTILLA_REMOTING_TLS_KEY, value: /etc/flotilla/tls.key }
            - { name: FLOTILLA_REMOTING_TLS_CA, value: /etc/flotilla/ca.crt }
            # Only a certificate with exactly this DNS name is a node's. So other namespaces can use the same CA.
            - { name: FLOTILLA_REMOTING_TLS_PEER_NAME, value: "*.$(DOMAIN)" }
            - { name: FLOTILLA_LOG_FORMAT, value: json }
            # The memory limit leaves room for one job JVM.
            - { name: FLOTILLA_MAPREDUCE_SLOTS, value: "1" }
            - { name: FLOTILLA_ENDPOINT, value: "https://localhost:8080" }
          ports:
            - { name: https, containerPort: 8080 }
            - { name: remoting, containerPort: 7355 }
            - { name: shuffle, containerPort: 7356 }
            - { name: links, containerPort: 7357 }
          # No CPU limit, because a throttled leader misses its heartbeats.
          resources:
            requests: { cpu: "1", memory: 4Gi }
            limits: { memory: 4Gi }
          startupProbe:
            httpGet: { scheme: HTTPS, port: https, path: /livez }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
          # Not /readyz: a restart does not help a node that waits for a majority.
          livenessProbe:
            httpGet: { scheme: HTTPS, port: https, path: /livez }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          # Not /readyz: one group without a leader would take all pods out of the Service.
          readinessProbe:
            httpGet: { scheme: HTTPS, port: https, path: /readyz/traffic }
            periodSeconds: 5
            timeoutSeconds: 5
          # The Service keeps routing to a terminating pod for a few seconds. SIGTERM comes after this pause.
          lifecycle:
            preStop:
              exec: { command: [sleep, "10"] }
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/flotilla }
            - { name: tls, mountPath: /etc/flotilla, readOnly: true }
            - { name: tmp, mountPath: /tmp }
      volumes:
        - name: tls
          secret: { secretName: flotilla-tls }
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: { storage: 10Gi }
