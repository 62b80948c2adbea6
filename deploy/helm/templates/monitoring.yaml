{{- if .Values.monitoring.enabled }}
{{- $name := include "flotilla.name" . }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  selector:
    matchLabels: {{ include "flotilla.selector" . }}
  podMetricsEndpoints:
    - port: https
      scheme: https
      interval: 15s
      authorization:
        credentials: { name: {{ .Values.monitoring.tokenSecret | default (printf "%s-metrics" $name) | quote }}, key: token }
      tlsConfig:
        serverName: {{ include "flotilla.api" . }}
        ca: { secret: { name: {{ include "flotilla.tlsSecret" . | quote }}, key: ca.crt } }
---
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: {{ $name }}
  labels: {{ toJson .Values.monitoring.labels }}
spec:
  {{- /* The rules are written for one cluster, so each metric gets the job of this release's PodMonitor. */}}
  {{- $job := printf "job=\"%s/%s\"" .Release.Namespace $name }}
  {{- $rules := .Files.Get "files/alerts.yml" | fromYaml }}
  {{- range $rule := (first $rules.groups).rules }}
  {{- $selected := regexReplaceAll "\\b(flotilla_\\w+)(\\{([^}]*)\\})?" $rule.expr (printf "${1}{%s,${3}}" $job) }}
  {{- $_ := set $rule "expr" $selected }}
  {{- $_ = set $rule.labels "flotilla" (printf "%s/%s" $.Release.Namespace $name) }}
  {{- end }}
  {{- toYaml $rules | nindent 2 }}
{{- end }}
