{{- $name := include "flotilla.name" . }}
{{- $current := dig "spec" "replicas" 0 (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) }}
{{- $secret := ternary (include "flotilla.tlsSecret" .) "" (empty .Values.tls.issuer.name) }}
{{- $variables := dict "IS_NEW" "yes" "REPLICAS" .Values.replicas "CURRENT_REPLICAS" $current "TLS_SECRET" $secret "USES_ZONES" .Values.zones }}
{{- $secrets := dict "flotilla-clients" .Values.tls.clientCaSecret "flotilla-sasl" .Values.zookeeper.saslSecret }}
{{- $check := dict "root" . "name" "check" "events" "pre-install,pre-upgrade" "script" "check.sh" "variables" $variables "secrets" $secrets }}
{{ include "flotilla.hook" $check }}
---
{{- $variables = dict "REPLICAS" .Values.replicas "CURRENT_REPLICAS" 0 }}
{{ include "flotilla.hook" (dict "root" . "name" "check-rollback" "events" "pre-rollback" "script" "check.sh" "variables" $variables) }}
{{- $isAdded := include "flotilla.isAdded" . }}
{{- if or .Release.IsInstall $isAdded (lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-bootstrap" $name)) }}
---
# The nodes may bootstrap a cluster only while this object exists. Otherwise pods that have all lost their volumes would start an empty one.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-bootstrap
  annotations: { helm.sh/hook: {{ ternary "pre-install" "pre-install,pre-upgrade" (empty $isAdded) | quote }}, helm.sh/hook-weight: "-1" }
data: { FLOTILLA_CLUSTER_BOOTSTRAP: "on" }
---
{{- $variables = dict "INITIAL_NODES" .Values.initialNodes }}
{{ include "flotilla.hook" (dict "root" . "name" "await-ready" "events" "post-install,post-upgrade" "script" "await-ready.sh" "variables" $variables) }}
---
# Deletes that object once the cluster is ready.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $name }}-bootstrap
  annotations:
    helm.sh/hook: post-install,post-upgrade
    helm.sh/hook-weight: "1"
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
{{- end }}
