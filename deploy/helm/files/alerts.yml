# Prometheus alerting rules for one cluster.
groups:
  - name: flotilla
    rules:
      - alert: FlotillaHasNoPlanner
        expr: absent(flotilla_groups_leaderless)
        for: 1m
        labels: { severity: critical }
        annotations: { summary: "meta has no leader, so the cluster cannot repair itself. Start a majority of its nodes." }
      - alert: FlotillaGroupHasNoLeader
        expr: max(flotilla_groups_leaderless) > 0
        for: 30s
        labels: { severity: critical }
        annotations: { summary: "Some keys cannot be read or written. See 'flotilla groups'." }
      - alert: FlotillaGroupIsUnderreplicated
        expr: max(flotilla_groups_underreplicated) > 0
        for: 20m
        labels: { severity: warning }
        annotations: { summary: "A replica is missing for longer than an automatic repair should take. See 'flotilla nodes'." }
      - alert: FlotillaWritesHaveOneCopy
        expr: max by (group) (flotilla_raft_failover_waiting) > 0
        for: 1m
        labels: { severity: critical }
        annotations: { summary: "{{ $labels.group }} continues with its witness, so new writes are in only one zone. Bring the other one back." }
      - alert: FlotillaNodeIsStalled
        # The window also catches a disk that stalls again and again.
        expr: max_over_time(flotilla_node_condition{condition=~"stalled.*"}[5m]) > 0
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.instance }} has reported {{ $labels.condition }} within five minutes. See 'flotilla status'." }
      - alert: FlotillaNodeMustNotStop
        expr: max by (node) (flotilla_node_needed) > 0 and on () flotilla_node_condition{condition=~"stalled_disk|stalled_state_machine|quarantined_replica"} > 0
        for: 30s
        labels: { severity: critical }
        annotations: { summary: "Do not stop {{ $labels.node }}: a replica is stalled or quarantined, and {{ $value }} groups would lose their majority." }
      - alert: FlotillaReplicasDiffer
        expr: count by (group) (flotilla_check_last_timestamp_seconds{outcome="different"})
        labels: { severity: critical }
        annotations: { summary: "The replicas of {{ $labels.group }} have different data. See 'flotilla status'." }
      - alert: FlotillaReplicaIsQuarantined
        expr: flotilla_node_condition{condition="quarantined_replica"} > 0
        labels: { severity: critical }
        annotations: { summary: "{{ $labels.instance }} has stopped a replica that differs, and keeps its data. See 'flotilla status'." }
      - alert: FlotillaChecksKeepFailing
        # A check that has failed is repeated every hour.
        expr: count by (group) (flotilla_check_last_timestamp_seconds{outcome="failed"})
        for: 3h
        labels: { severity: warning }
        annotations: { summary: "The replicas of {{ $labels.group }} could not be compared for three hours. 'flotilla status' says why." }
      - alert: FlotillaNodeIsFull
        expr: flotilla_node_condition{condition=~"full.*"} > 0
        for: 1m
        labels: { severity: critical }
        annotations: { summary: "{{ $labels.instance }} reports {{ $labels.condition }}, so writes may be refused. Free some space, or delete keys." }
      - alert: FlotillaNodeFillsUp
        expr: min by (node) (predict_linear(flotilla_node_free_bytes[1h], 4 * 3600)) <= 0
        for: 15m
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.node }} will have no room for more data within four hours. Check its disk, add a node, or delete keys." }
      - alert: FlotillaQuotaIsNearlyFull
        expr: max by (prefix, resource) (flotilla_quota_used / (flotilla_quota_limit > 0)) >= 0.9
        for: 5m
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.prefix }} uses {{ $value | humanizePercentage }} of its quota of {{ $labels.resource }}. Delete data, or raise the quota." }
      - alert: FlotillaNodePauses
        # The gauge shows a pause for only about two minutes, so "for" would miss pauses that are further apart.
        expr: max by (instance) (max_over_time(jvm_gc_pause_seconds_max[1h]) and on (instance) flotilla_build_info) > 0.35
        labels: { severity: warning }
        annotations: { summary: "Within the last hour, a garbage collection stopped {{ $labels.instance }} long enough to start an election. Give it more heap or cores." }
      - alert: FlotillaBackupIsLate
        expr: time() - max(flotilla_backup_last_timestamp_seconds) > 26 * 3600
        for: 1h
        labels: { severity: warning }
        annotations: { summary: "No complete backup was made for 26 hours. See 'flotilla status', and the log of the backup's timer or CronJob." }
      - alert: FlotillaCertificateExpires
        expr: flotilla_tls_certificate_expiry_seconds - time() < 14 * 24 * 3600
        for: 1h
        labels: { severity: warning }
        annotations: { summary: "The {{ $labels.port }} certificate of {{ $labels.instance }} expires within 14 days. Replace its files." }
      - alert: FlotillaCertificateHasExpired
        expr: flotilla_tls_certificate_expiry_seconds < time()
        labels: { severity: critical }
        annotations: { summary: "The {{ $labels.port }} certificate of {{ $labels.instance }} has expired, so new connections fail." }
      - alert: FlotillaChangeIsStuck
        expr: max(flotilla_balance_waiting) > 0
        for: 3h
        labels: { severity: warning }
        annotations: { summary: "A change has been waiting for hours. 'flotilla balance' shows the reason." }
      - alert: FlotillaFilesHaveTooFewCopies
        expr: max(flotilla_files_short_chains) > 0
        for: 1h
        labels: { severity: warning }
        annotations: { summary: "Some chunks have had too few copies for an hour. See 'flotilla files status'." }
      - alert: FlotillaCopiesAreStuck
        expr: flotilla_files_pending_copies > 0 and delta(flotilla_files_pending_copies[1h]) >= 0
        for: 3h
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.instance }} cannot rebuild its chunks. Its log says why. If its disk is full or broken, drain it." }
      - alert: FlotillaDiskDamagesFiles
        expr: increase(flotilla_files_damaged_blocks_total[1h]) > 0
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.instance }} has found damaged blocks. Check its disk, and run 'flotilla files check'." }
      - alert: FlotillaFilesAreUnreadable
        expr: max(flotilla_files_unreadable_pieces) > 0
        for: 5m
        labels: { severity: critical }
        annotations: { summary: "Some file data has no good copy on any reachable node. 'flotilla files check' lists the objects." }
      - alert: FlotillaFileRepairsAreStuck
        expr: flotilla_files_round_age_seconds > 600
        for: 5m
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.instance }} neither repairs chunks nor reclaims space. See its log and its /readyz." }
      - alert: FlotillaScrubbingIsLate
        expr: flotilla_files_scrub_age_seconds > 28 * 24 * 3600
        for: 1h
        labels: { severity: warning }
        annotations: { summary: "{{ $labels.instance }} has not read all its chunks for 28 days. See its log, and run 'flotilla files check'." }
