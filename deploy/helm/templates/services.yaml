# Gives each pod a stable DNS name.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "flotilla.name" . }}
spec:
  clusterIP: None
  # No node is ready before all initial nodes have found each other by these names.
  publishNotReadyAddresses: true
  selector: {{ include "flotilla.selector" . }}
  ports:
    {{- range $port, $number := include "flotilla.ports" . | fromYaml }}
    - { name: {{ $port }}, port: {{ $number }} }
    {{- end }}
---
# For clients. It routes only to nodes that pass the readinessProbe.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "flotilla.name" . }}-api
spec:
  selector: {{ include "flotilla.selector" . }}
  ports:
    {{- range $port, $number := include "flotilla.clientPorts" . | fromYaml }}
    - { name: {{ $port }}, port: {{ $number }}, targetPort: {{ $port }} }
    {{- end }}
{{- with .Values.tls.issuer.name }}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ include "flotilla.name" $ }}
spec:
  secretName: {{ include "flotilla.tlsSecret" $ | quote }}
  issuerRef: { name: {{ quote . }}, kind: {{ $.Values.tls.issuer.kind }} }
  dnsNames: ["*.{{ include "flotilla.domain" $ }}", {{ include "flotilla.api" $ }}, localhost]
  usages: [digital signature, server auth, client auth]
  privateKey: { algorithm: ECDSA, encoding: PKCS8 }
{{- end }}
