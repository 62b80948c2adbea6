{{- if .Values.backup.enabled }}
{{- $name := include "flotilla.name" . }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: {{ $name }}-backup
spec:
  schedule: {{ quote .Values.backup.schedule }}
  suspend: {{ .Values.awaitRestore }}
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A retry reuses the packs of the failed attempt.
      backoffLimit: 2
      # 23 hours. Otherwise a pod that cannot start would hold back all later backups.
      activeDeadlineSeconds: 82800
      template:
        spec:
          {{- include "flotilla.pod" . | nindent 10 }}
          restartPolicy: Never
          containers:
            - name: backup
              {{- include "flotilla.container" . | nindent 14 }}
              command:
                - sh
                - -ec
                - |
                  flotilla backup create "$REPOSITORY" --key-file /etc/flotilla-backup/backup.key --cacert /etc/flotilla/ca.crt
                  flotilla backup prune "$REPOSITORY" --key-file /etc/flotilla-backup/backup.key \
                    --keep-daily {{ .Values.backup.keepDaily }} --keep-weekly {{ .Values.backup.keepWeekly }}
              envFrom:
                - secretRef: { name: {{ .Values.backup.secret | default (printf "%s-backup" $name) | quote }} }
              env:
                - { name: FLOTILLA_ENDPOINT, value: "https://{{ include "flotilla.api" . }}:8080" }
                {{- if .Values.backup.caSecret }}
                - { name: AWS_CA_BUNDLE, value: /etc/flotilla-store/ca.crt }
                {{- end }}
              resources:
                requests: { cpu: "1", memory: 512Mi }
                limits: { memory: 512Mi }
              volumeMounts:
                - { name: ca, mountPath: /etc/flotilla, readOnly: true }
                - { name: key, mountPath: /etc/flotilla-backup, readOnly: true }
                - { name: tmp, mountPath: /tmp }
                {{- if .Values.backup.caSecret }}
                - { name: store, mountPath: /etc/flotilla-store, readOnly: true }
                {{- end }}
          volumes:
            - {{ include "flotilla.caVolume" . }}
            - { name: key, secret: { secretName: {{ .Values.backup.keySecret | default (printf "%s-backup-key" $name) | quote }} } }
            # Holds the backup file and two packs until they are uploaded.
            - { name: tmp, emptyDir: {} }
            {{- with .Values.backup.caSecret }}
            - { name: store, secret: { secretName: {{ quote . }}, items: [{ key: ca.crt, path: ca.crt }] } }
            {{- end }}
{{- end }}
