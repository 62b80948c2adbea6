# A nightly backup of the cluster in kubernetes.yml to an external bucket: see docs/backup.md.
# The secret flotilla-backup has the keys REPOSITORY, FLOTILLA_ACCESS_TOKEN, AWS_ENDPOINT_URL, AWS_REGION,
# AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY. The secret flotilla-backup-key has the key that encrypts the backups:
#   flotilla backup key backup.key && kubectl create secret generic flotilla-backup-key --from-file=backup.key
# Without the key, the backups cannot be restored, so keep a copy outside the cluster.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: flotilla-backup
spec:
  schedule: "0 2 * * *"
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      # A retry reuses the packs of the failed attempt.
      backoffLimit: 2
      template:
        spec:
          restartPolicy: Never
          enableServiceLinks: false
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: backup
              image: registry.invalid/flotilla:2.0.0
              command:
                - sh
                - -ec
                - |
                  /opt/flotilla/bin/flotilla backup create "$REPOSITORY" --key-file /etc/flotilla-backup/backup.key \
                    --cacert /etc/flotilla/ca.crt
                  /opt/flotilla/bin/flotilla backup prune "$REPOSITORY" --key-file /etc/flotilla-backup/backup.key \
                    --keep-daily 7 --keep-weekly 4
              envFrom:
                - secretRef: { name: flotilla-backup }
              env:
                - name: NAMESPACE
                  valueFrom: { fieldRef: { fieldPath: metadata.namespace } }
                - { name: FLOTILLA_ENDPOINT, value: "https://flotilla-api.$(NAMESPACE).svc:8080" }
              resources:
                requests: { cpu: "1", memory: 512Mi }
                limits: { memory: 512Mi }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
              volumeMounts:
                - { name: ca, mountPath: /etc/flotilla, readOnly: true }
                - { name: key, mountPath: /etc/flotilla-backup, readOnly: true }
                - { name: tmp, mountPath: /tmp }
          volumes:
            - name: ca
              secret:
                secretName: flotilla-tls
                items: [{ key: ca.crt, path: ca.crt }]
            - name: key
              secret: { secretName: flotilla-backup-key }
            # Holds the backup file and two packs until they are uploaded.
            - name: tmp
              emptyDir: {}
