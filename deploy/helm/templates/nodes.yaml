{{- $name := include "flotilla.name" . }}
{{- $domain := include "flotilla.domain" . }}
{{- $initialNodes := include "flotilla.initialNodes" . }}
{{- if eq (toString .Values.enabled) "false" }}
{{- fail "enabled = false: has an effect only if the parent chart lists this one with condition: flotilla.enabled" }}
{{- end }}
{{- if not (regexMatch "^[a-z][a-z0-9-]{0,27}$" $name) }}
{{- fail (printf "the release's name gives the nodes the name %s, which must be a letter and at most 27 letters, digits and hyphens" $name) }}
{{- end }}
{{- if lt (int .Values.replicas) (int .Values.initialNodes) }}
{{- fail (printf "replicas = %v: must be at least initialNodes = %v" .Values.replicas .Values.initialNodes) }}
{{- end }}
{{- if ne $initialNodes (dig "data" "FLOTILLA_CLUSTER_INITIAL_NODES" $initialNodes (lookup "v1" "ConfigMap" .Release.Namespace $name)) }}
{{- fail (printf "initialNodes = %v: must stay as it was at the installation. Change replicas instead" .Values.initialNodes) }}
{{- end }}
{{- if and .Values.zookeeper.enabled (not .Values.zookeeper.saslSecret) (not .Values.tls.clientCaSecret) }}
{{- fail "zookeeper.enabled: needs zookeeper.saslSecret or tls.clientCaSecret, by which its clients authenticate" }}
{{- end }}
# What matters only at a node's start. It is outside the pod template, so that a change restarts no pod.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}
data:
  FLOTILLA_CLUSTER_INITIAL_NODES: {{ quote $initialNodes }}
  FLOTILLA_CLUSTER_BOOTSTRAP: "off"
  FLOTILLA_CLUSTER_AWAIT_RESTORE: {{ ternary "on" "off" .Values.awaitRestore | quote }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
spec:
  serviceName: {{ $name }}
  replicas: {{ .Values.replicas }}
  # Otherwise the second pod would wait until the first is ready, and the first needs the second for that.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{ include "flotilla.selector" . }}
  template:
    metadata:
      labels: {{ include "flotilla.selector" . }}
    spec:
      {{- include "flotilla.pod" . | nindent 6 }}
      # The longest wait of preStop: a week.
      terminationGracePeriodSeconds: 604800
      {{- if not .Values.shareMachines }}
      affinity:
        podAntiAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            - { topologyKey: kubernetes.io/hostname, labelSelector: { matchLabels: {{ include "flotilla.selector" . }} } }
      {{- end }}
      {{- if .Values.zones }}
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: DoNotSchedule
          labelSelector: { matchLabels: {{ include "flotilla.selector" . }} }
      {{- end }}
      containers:
        - name: flotilla
          {{- include "flotilla.container" . | nindent 10 }}
          args:
            - node
            {{- include "flotilla.settings" . | nindent 12 }}
          envFrom:
            - configMapRef: { name: {{ $name }} }
            - configMapRef: { name: {{ $name }}-bootstrap, optional: true }
          env:
            - { name: POD, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: HOST, value: "$(POD).{{ $domain }}" }
            - { name: FLOTILLA_NODE_ID, value: $(POD) }
            {{- if .Values.zones }}
            - { name: FLOTILLA_NODE_ZONE, valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } } }
            {{- end }}
            - { name: FLOTILLA_REMOTING_HOST, value: $(HOST) }
            - { name: FLOTILLA_MAPREDUCE_SHUFFLE_HOST, value: $(HOST) }
            - { name: FLOTILLA_HTTP_ADVERTISED_URL, value: "https://$(HOST):8080" }
            - { name: FLOTILLA_ENDPOINT, value: "https://$(HOST):8080" }
            - { name: FLOTILLA_ACCESS, value: "on" }
            - { name: FLOTILLA_REMOTING_TLS_CA, value: /etc/flotilla/ca.crt }
            # Only a certificate with exactly this DNS name is a node's. So other releases can use the same CA.
            - { name: FLOTILLA_REMOTING_TLS_PEER_NAME, value: "*.{{ $domain }}" }
            - { name: FLOTILLA_LOG_FORMAT, value: json }
            # The memory leaves room for one job JVM.
            - { name: FLOTILLA_MAPREDUCE_SLOTS, value: "1" }
            {{- range $port, $isEnabled := dict "REMOTING" true "HTTP" true "ETCD" .Values.etcd.enabled "ZOOKEEPER" .Values.zookeeper.enabled }}
            {{- if $isEnabled }}
            - { name: FLOTILLA_{{ $port }}_TLS_CERTIFICATE, value: /etc/flotilla/tls.crt }
            - { name: FLOTILLA_{{ $port }}_TLS_KEY, value: /etc/flotilla/tls.key }
            {{- if and $.Values.tls.clientCaSecret (has $port (list "ETCD" "ZOOKEEPER")) }}
            - { name: FLOTILLA_{{ $port }}_TLS_CLIENT_CA, value: /etc/flotilla-clients/ca.crt }
            {{- end }}
            {{- end }}
            {{- end }}
            {{- if .Values.etcd.enabled }}
            - { name: FLOTILLA_ETCD_HOST, value: 0.0.0.0 }
            - { name: FLOTILLA_ETCD_PORT, value: "2379" }
            - { name: FLOTILLA_ETCD_ADVERTISED_URL, value: "https://$(HOST):2379" }
            {{- end }}
            {{- if .Values.zookeeper.enabled }}
            - { name: FLOTILLA_ZOOKEEPER_HOST, value: 0.0.0.0 }
            - { name: FLOTILLA_ZOOKEEPER_PORT, value: "2281" }
            {{- if .Values.zookeeper.saslSecret }}
            - { name: FLOTILLA_ZOOKEEPER_SASL_USERS, value: /etc/flotilla-sasl/users }
            {{- end }}
            {{- end }}
            {{- if .Values.s3.enabled }}
            - { name: FLOTILLA_FILES_ENABLED, value: "on" }
            - { name: FLOTILLA_FILES_CHUNKS_PORT, value: "7358" }
            {{- end }}
          ports:
            {{- range $port, $number := include "flotilla.ports" . | fromYaml }}
            - { name: {{ $port }}, containerPort: {{ $number }} }
            {{- end }}
          resources:
            requests: { cpu: {{ quote .Values.resources.cpu }}, memory: {{ .Values.resources.memory }} }
            limits: { memory: {{ .Values.resources.memory }} }
          startupProbe:
            httpGet: { scheme: HTTPS, port: https, path: /livez }
            periodSeconds: 2
            timeoutSeconds: 5
            failureThreshold: 300
            terminationGracePeriodSeconds: 90
          # Not /readyz: a restart does not help a node that waits for a majority.
          livenessProbe:
            httpGet: { scheme: HTTPS, port: https, path: /livez }
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
            terminationGracePeriodSeconds: 90
          # Not /readyz: one group without a leader would take all pods out of the Service.
          readinessProbe:
            httpGet: { scheme: HTTPS, port: https, path: /readyz/traffic }
            periodSeconds: 5
            timeoutSeconds: 5
          lifecycle:
            preStop:
              exec:
                # The Service keeps routing to a terminating pod for a few seconds. Then the pod waits for its turn, because a rolling
                # update stops a pod even while another one is down. After an uninstallation, its name no longer resolves, which ends the wait.
                command:
                  - bash
                  - -c
                  - |
                    sleep 10
                    {{- if ge (min .Values.replicas (dig "flotilla.cluster.replication-factor" 3 .Values.settings)) 3 }}
                    flotilla nodes prepare-stop "$POD" --cacert /etc/flotilla/ca.crt --data data >/proc/1/fd/2 2>&1
                    {{- end }}
          {{- $secrets := dict "flotilla" (include "flotilla.tlsSecret" .) "flotilla-clients" .Values.tls.clientCaSecret }}
          {{- $_ := set $secrets "flotilla-sasl" .Values.zookeeper.saslSecret }}
          volumeMounts:
            - { name: data, mountPath: /var/lib/flotilla }
            - { name: tmp, mountPath: /tmp }
            {{- range $volume, $secret := $secrets }}
            {{- if $secret }}
            - { name: {{ $volume }}, mountPath: /etc/{{ $volume }}, readOnly: true }
            {{- end }}
            {{- end }}
      volumes:
        - { name: tmp, emptyDir: {} }
        {{- range $volume, $secret := $secrets }}
        {{- if $secret }}
        - { name: {{ $volume }}, secret: { secretName: {{ quote $secret }} } }
        {{- end }}
        {{- end }}
  # Kubernetes keeps the claims after an uninstallation, and when the cluster shrinks.
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.storage.className }}
        storageClassName: {{ quote . }}
        {{- end }}
        resources:
          requests: { storage: {{ .Values.storage.size }} }
---
# A group of three replicas keeps its majority if one node is down.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {{ include "flotilla.selector" . }}
