{{- define "flotilla.name" -}}
{{ ternary .Release.Name (printf "%s-flotilla" .Release.Name) (contains "flotilla" .Release.Name) }}
{{- end }}

{{- /* A pod has the DNS name POD.DOMAIN. */}}
{{- define "flotilla.domain" -}}
{{ include "flotilla.name" . }}.{{ .Release.Namespace }}.svc
{{- end }}

{{- define "flotilla.api" -}}
{{ include "flotilla.name" . }}-api.{{ .Release.Namespace }}.svc
{{- end }}

{{- define "flotilla.tlsSecret" -}}
{{ .Values.tls.secret | default (printf "%s-tls" (include "flotilla.name" .)) }}
{{- end }}

{{- /* The labels of the nodes' pods. The selectors of kubernetes.yml do not match them. */}}
{{- define "flotilla.selector" -}}
{ app.kubernetes.io/name: flotilla-node, app.kubernetes.io/instance: {{ .Release.Name | quote }} }
{{- end }}

{{- define "flotilla.initialNodes" -}}
{{- range $number := until (int .Values.initialNodes) }}
{{- $pod := printf "%s-%d" (include "flotilla.name" $) $number }}
{{- if $number }},{{ end }}{{ $pod }}={{ $pod }}.{{ include "flotilla.domain" $ }}:7355
{{- end }}
{{- end }}

{{- /*
Not empty if an upgrade of a parent chart adds this one, and no earlier cluster has left its ConfigMap, its StatefulSet or a claim.
Without an API server, each lookup is empty. Then the list of claims is missing too, and the chart does not count as added.
*/}}
{{- define "flotilla.isAdded" -}}
{{- $name := include "flotilla.name" . }}
{{- $namespace := .Release.Namespace }}
{{- if and .Release.IsUpgrade (not (lookup "v1" "ConfigMap" $namespace $name)) (not (lookup "apps/v1" "StatefulSet" $namespace $name)) }}
{{- $claims := lookup "v1" "PersistentVolumeClaim" $namespace "" }}
{{- $isAdded := not (empty $claims) }}
{{- range $claims.items }}
{{- if regexMatch (printf "^data-%s-[0-9]+$" $name) .metadata.name }}{{ $isAdded = false }}{{ end }}
{{- end }}
{{- if $isAdded }}yes{{ end }}
{{- end }}
{{- end }}

{{- define "flotilla.clientPorts" -}}
https: 8080
{{- if .Values.etcd.enabled }}
etcd: 2379
{{- end }}
{{- if .Values.zookeeper.enabled }}
zookeeper: 2281
{{- end }}
{{- if .Values.s3.enabled }}
s3: 9000
{{- end }}
{{- end }}

{{- define "flotilla.ports" -}}
{{ include "flotilla.clientPorts" . }}
remoting: 7355
shuffle: 7356
links: 7357
chunks: 7358
{{- end }}

{{- /* The arguments for the value settings. toJson keeps a large number from getting an exponent. */}}
{{- define "flotilla.settings" -}}
{{- range $key, $value := .Values.settings }}
- {{ printf "-D%s=%s" $key (ternary (toString $value) (toJson $value) (kindIs "string" $value)) | quote }}
{{- end }}
{{- end }}

{{- /* What all pods have in common. */}}
{{- define "flotilla.pod" -}}
# Otherwise Kubernetes sets variables such as FLOTILLA_API_PORT, and the node warns about each.
enableServiceLinks: false
automountServiceAccountToken: false
imagePullSecrets: [{{ range .Values.imagePullSecrets }}{ name: {{ quote . }} }, {{ end }}]
nodeSelector: {{ toJson .Values.nodeSelector }}
tolerations: {{ toJson .Values.tolerations }}
securityContext:
  runAsNonRoot: true
  seccompProfile: { type: RuntimeDefault }
  {{- with .Values.fsGroup }}
  fsGroup: {{ int . }}
  {{- end }}
  # Otherwise each start would make the data folder and the local token group-accessible.
  fsGroupChangePolicy: OnRootMismatch
{{- end }}

{{- /* What all containers have in common. */}}
{{- define "flotilla.container" -}}
image: {{ quote .Values.image }}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities: { drop: [ALL] }
{{- end }}

{{- /* The CA without the nodes' key, for a pod that is a client. */}}
{{- define "flotilla.caVolume" -}}
{ name: ca, secret: { secretName: {{ include "flotilla.tlsSecret" . | quote }}, optional: true, items: [{ key: ca.crt, path: ca.crt }] } }
{{- end }}

{{- /* A hook that runs a script of files/. Its arguments are root, name, events, script, variables and secrets. */}}
{{- define "flotilla.hook" -}}
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ include "flotilla.name" .root }}-{{ .name }}
  annotations:
    helm.sh/hook: {{ .events }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
    helm.sh/hook-output-log-policy: hook-failed
spec:
  backoffLimit: 0
  template:
    spec:
      {{- include "flotilla.pod" .root | nindent 6 }}
      restartPolicy: Never
      containers:
        - name: {{ .name }}
          {{- include "flotilla.container" .root | nindent 10 }}
          command: [bash, -c, {{ .root.Files.Get (printf "files/%s" .script) | quote }}, {{ .script }}]
          args: {{ include "flotilla.settings" .root | nindent 12 }}
          env:
            - { name: NAME, value: {{ include "flotilla.name" .root | quote }} }
            - { name: DOMAIN, value: {{ include "flotilla.domain" .root | quote }} }
            - { name: ZONE, valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } } }
            {{- range $name, $value := .variables }}
            - { name: {{ $name }}, value: {{ quote $value }} }
            {{- end }}
          # Some settings must fit into the heap, so the limit is that of a node.
          resources:
            requests: { cpu: 100m, memory: 256Mi }
            limits: { memory: {{ .root.Values.resources.memory }} }
          volumeMounts:
            - { name: ca, mountPath: /etc/flotilla, readOnly: true }
            - { name: tmp, mountPath: /tmp }
            {{- range $volume, $secret := .secrets }}
            {{- if $secret }}
            - { name: {{ $volume }}, mountPath: /etc/{{ $volume }}, readOnly: true }
            {{- end }}
            {{- end }}
      volumes:
        - {{ include "flotilla.caVolume" .root }}
        - { name: tmp, emptyDir: {} }
        {{- range $volume, $secret := .secrets }}
        {{- if $secret }}
        - { name: {{ $volume }}, secret: { secretName: {{ quote $secret }}, optional: true } }
        {{- end }}
        {{- end }}
{{- end }}
