# Alert rules for Prometheus. One job is one cloud, and its name begins with "lazuli".
groups:
  - name: lazuli
    rules:
      - alert: LazuliNodeDown
        expr: up{job=~"lazuli.*"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} does not answer scrapes."

      - alert: LazuliNodeNotJoined
        expr: lazuli_cluster_joined == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} runs, but is no member of the cluster."

      - alert: LazuliNodeWarns
        expr: lazuli_node_warnings > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has a warning. See 'lazuli status'."

      # A certificate is due 30 days before its end. A short-lived one for clients is due for the last quarter of its life.
      - alert: LazuliCertificateEnds
        expr: time() > lazuli_certificate_due_seconds
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A certificate of {{ $labels.instance }} ends soon or has ended: {{ $labels.source }}. Renew it."

      - alert: LazuliMasterKeyMissing
        expr: lazuli_master_key_missing == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} lacks the master key and is not ready. Copy the file from another node."

      - alert: LazuliSecretOutdated
        expr: max by (job, deployment) (lazuli_secrets_outdated) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.deployment }} lacks the newest version of a secret. See 'lazuli config'."

      - alert: LazuliMetricsIncomplete
        expr: lazuli_metrics_source_up == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} gives no figures of {{ $labels.source }}. See its node.log."

      - alert: LazuliGroupWithoutLeader
        expr: max by (job, group) (lazuli_raft_leader) == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "Group {{ $labels.group }} has no leader. Start the nodes that hold its replicas."

      - alert: LazuliReplicaDown
        expr: lazuli_raft_peer_up == 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} lacks its replica at {{ $labels.peer }}."

      - alert: LazuliReplicaLags
        expr: lazuli_raft_lag_entries > 1000
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The replica of group {{ $labels.group }} at {{ $labels.peer }} is far behind."

      - alert: LazuliFrequentElections
        expr: delta((max by (job, group) (lazuli_raft_term))[15m:15s]) > 10
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Group {{ $labels.group }} keeps changing its leader. Check network and load."

      - alert: LazuliSlowCommits
        expr: |
          histogram_quantile(0.99, sum by (job, group, le) (
            rate(lazuli_raft_commit_duration_seconds_bucket[5m]))) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Commits of group {{ $labels.group }} take over a second. Check the disks."

      - alert: LazuliDiskNearlyFull
        expr: lazuli_disk_free_bytes < 2 * lazuli_disk_reserve_bytes
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} will soon refuse writes for lack of space."

      - alert: LazuliRocksDbStalled
        expr: lazuli_rocksdb_write_stopped == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "RocksDB on {{ $labels.instance }} takes no writes for group {{ $labels.group }}."

      - alert: LazuliRocksDbErrors
        expr: delta(lazuli_rocksdb_background_errors[15m]) > 0
        labels: {severity: warning}
        annotations:
          summary: "A flush or compaction of group {{ $labels.group }} has failed on {{ $labels.instance }}."

      - alert: LazuliReplicaStopped
        expr: lazuli_raft_stopped == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The replica of group {{ $labels.group }} on {{ $labels.instance }} has stopped."

      - alert: LazuliStoreDamaged
        expr: lazuli_store_damaged > 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has a replica that is damaged or has diverged. See 'lazuli status'."

      - alert: LazuliStoreRepaired
        expr: increase(lazuli_store_repairs_total[1h]) > 0
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has repaired a replica. Look after its disk."

      - alert: LazuliChunkHolderAbsent
        expr: max by (job, holder) (lazuli_placement_holder_absent) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.holder }} holds bytes of blobs and does not answer. Start or replace it."

      - alert: LazuliRepairStalled
        expr: max by (job) (lazuli_placement_move_stalled{kind="repair"}) == 1
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "Blobs lack copies, and their repair stands still. See 'lazuli status'."

      - alert: LazuliRepairRoomLow
        expr: min by (job) (lazuli_placement_repair_headroom_bytes) < 0.2 * max by (job) (lazuli_placement_stored_bytes)
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The room to repair the largest node runs out. Add a storage node or a disk."

      - alert: LazuliChunkDiskOffline
        expr: max by (job, holder, disk) (lazuli_placement_disk_offline) == 1
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The disk {{ $labels.disk }} of {{ $labels.holder }} is offline. See 'lazuli status'."

      - alert: LazuliChunkDiskSlow
        expr: max by (job, holder, disk) (lazuli_placement_disk_degraded) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The disk {{ $labels.disk }} of {{ $labels.holder }} is slow or failing. See 'lazuli status'."

      - alert: LazuliBlobsLost
        expr: max by (job, state) (max_over_time(lazuli_lost_blobs[1m])) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "All copies of some bytes are {{ $labels.state }}. See 'lazuli blob lost'."

      - alert: LazuliChunksMissing
        expr: lazuli_chunks_missing + lazuli_chunks_damaged > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} lacks copies of chunks that repair has not brought back."

      - alert: LazuliStorageErrors
        expr: |
          sum by (job, service) (rate(lazuli_storage_request_duration_seconds_count{status=~"5.."}[5m]))
            / sum by (job, service) (rate(lazuli_storage_request_duration_seconds_count[5m])) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Over 5% of {{ $labels.service }} requests fail."

      - alert: LazuliStorageSlow
        expr: |
          histogram_quantile(0.99, sum by (job, service, le) (
            rate(lazuli_storage_request_duration_seconds_bucket{service!="blob"}[5m]))) > 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Over 1% of {{ $labels.service }} requests take more than a second."

      - alert: LazuliWebErrors
        expr: |
          sum by (job, deployment, role) (rate(lazuli_gateway_request_duration_seconds_count{status="5xx"}[5m]))
            / sum by (job, deployment, role) (rate(lazuli_gateway_request_duration_seconds_count[5m])) > 0.05
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Over 5% of the requests to {{ $labels.deployment }}/{{ $labels.role }} fail."

      - alert: LazuliStagedErrors
        expr: |
          sum by (job, deployment, role) (rate(lazuli_gateway_staged_request_duration_seconds_count{status="5xx"}[5m]))
            / sum by (job, deployment, role) (rate(lazuli_gateway_staged_request_duration_seconds_count[5m])) > 0.05
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Over 5% of the requests to the staged {{ $labels.deployment }}/{{ $labels.role }} fail."

      - alert: LazuliPortRefusesConnections
        expr: |
          sum by (job, deployment, role, port, reason)
            (rate(lazuli_port_refusals_total{reason=~"limit|no_instance|no_certificate"}[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Port {{ $labels.port }} of {{ $labels.deployment }}/{{ $labels.role }} refuses clients: {{ $labels.reason }}."

      - alert: LazuliInstancesNotReady
        expr: sum by (job, deployment, role) (lazuli_instances{state=~"Starting|Cycling|Failed|Unhealthy"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.deployment }}/{{ $labels.role }} has instances that are not Ready. See 'lazuli ps'."

      - alert: LazuliInstancesRestart
        expr: sum by (job, deployment, role) (increase(lazuli_instance_restarts_total[15m])) > 5
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.deployment }}/{{ $labels.role }} keeps restarting. See 'lazuli logs'."

      - alert: LazuliQueueStuck
        expr: max by (job, account, queue) (lazuli_queue_oldest_message_age_seconds{queue!~".*-poison"}) > 900
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "A message in {{ $labels.account }}/{{ $labels.queue }} has waited for over 15 minutes."

      - alert: LazuliJobFails
        expr: max by (job, deployment, role) (lazuli_troubles{kind="job"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The scheduled job {{ $labels.deployment }}/{{ $labels.role }} fails. See 'lazuli status'."

      - alert: LazuliJobLate
        expr: max by (job, deployment, role) (lazuli_troubles{kind="schedule"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The job {{ $labels.deployment }}/{{ $labels.role }} is over an hour behind its schedule. See 'lazuli jobs'."

      - alert: LazuliKeysBlocked
        expr: max by (job, deployment, role) (lazuli_troubles{kind="blocked"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Keys of {{ $labels.deployment }}/{{ $labels.role }} block their threads. See 'lazuli status'."

      - alert: LazuliScalingHindered
        expr: max by (job, deployment, role) (lazuli_troubles{kind="scaling"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.deployment }}/{{ $labels.role }} cannot follow its load. See 'lazuli status'."

      - alert: LazuliPoisonMessages
        expr: max by (job, deployment, role) (lazuli_troubles{kind="poison"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.deployment }}/{{ $labels.role }} has given up messages. See 'lazuli status'."

      - alert: LazuliStrayPoisonMessages
        expr: max by (job, account, queue) (lazuli_stray_poison_messages) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.account }}/{{ $labels.queue }} holds messages. See 'lazuli queue poison'."

      - alert: LazuliUpdateFailed
        expr: max by (job, deployment) (lazuli_troubles{kind="update"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The last update of {{ $labels.deployment }} has failed. See 'lazuli history'."

      - alert: LazuliWorkflowsWait
        expr: max by (job, account, hub) (lazuli_workflow_oldest_work_age_seconds) > 900
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Work in the hub {{ $labels.account }}/{{ $labels.hub }} has waited for a worker for over 15 minutes."

      - alert: LazuliWorkflowsHeld
        expr: max by (job, account, hub) (lazuli_workflows{status="Held"}) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The hub {{ $labels.account }}/{{ $labels.hub }} holds workflows. See 'lazuli doctor'."

      - alert: LazuliDurableEntitiesWait
        expr: >
          max by (job, account, hub) (lazuli_workflow_entity_waiting_operations) > 0
          and max by (job, account, hub) (increase(lazuli_workflow_entity_operations_total[5m])) == 0
          unless max by (job, account, hub) (lazuli_workflow_hub_paused) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "Operations of durable entities wait in the hub {{ $labels.account }}/{{ $labels.hub }}, and none finishes. See 'lazuli doctor'."

      - alert: LazuliDurableEntitySignalsFail
        expr: max by (job, account, hub) (increase(lazuli_workflow_entity_failed_signals_total[15m])) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Signals to durable entities in the hub {{ $labels.account }}/{{ $labels.hub }} fail. See the logs of its workers."

      - alert: LazuliHubPaused
        expr: max by (job, account, hub) (lazuli_workflow_hub_paused) == 1
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "The hub {{ $labels.account }}/{{ $labels.hub }} is paused. See 'lazuli workflow hub resume'."

      - alert: LazuliDatabaseDown
        expr: max by (job, database) (lazuli_database_serves) == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The database {{ $labels.database }} does not serve. See 'lazuli database show'."

      - alert: LazuliDatabaseDegraded
        expr: max by (job, database) (lazuli_database_health{health="degraded"}) == 1
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The database {{ $labels.database }} lacks a copy. See 'lazuli database show'."

      - alert: LazuliDatabaseReadOnly
        expr: max by (job, database) (lazuli_database_read_only) == 1
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "The database {{ $labels.database }} is read-only for lack of room. See 'lazuli doctor'."

      - alert: LazuliReportFails
        expr: max by (job, database, report) (lazuli_report_failing) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The schedule of the report {{ $labels.report }} of {{ $labels.database }} fails. See 'lazuli report show'."

      - alert: LazuliDatabaseLags
        expr: max by (job, database) (lazuli_database_lag_bytes) > 128 * 1024 * 1024
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A standby of the database {{ $labels.database }} is over 128 MiB behind."

      - alert: LazuliDatabaseConnectionsRunOut
        expr: max by (job, database) (lazuli_database_connections / lazuli_database_max_connections) >= 0.9
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The database {{ $labels.database }} uses 90% of its connections. See 'lazuli database sessions'."

      - alert: LazuliDatabaseLongTransaction
        expr: max by (job, database) (lazuli_database_oldest_transaction_seconds) >= 3600
        labels: {severity: warning}
        annotations:
          summary: "A transaction of the database {{ $labels.database }} is over an hour old. See 'lazuli database sessions'."

      - alert: LazuliDatabaseNearsWraparound
        expr: max by (job, database) (lazuli_database_transaction_id_age) >= 1e9
        labels: {severity: critical}
        annotations:
          summary: "The database {{ $labels.database }} has used half of its transaction ids. See 'lazuli doctor'."

      # The node that reports the count may fail together with the primary.
      - alert: LazuliDatabaseFailedOver
        expr: increase(max by (job, database) (lazuli_database_failovers_total)[1h:15s]) > 0
        labels: {severity: warning}
        annotations:
          summary: "The database {{ $labels.database }} has failed over. See 'lazuli events'."

      - alert: LazuliDatabaseArchiveFails
        expr: max by (job, database) (lazuli_database_archive_failing) == 1
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "The archive of the database {{ $labels.database }} fails. See 'lazuli status'."

      - alert: LazuliDatabaseTestRestoreFailed
        expr: max by (job, database) (lazuli_database_archive_test_failed) == 1
        labels: {severity: warning}
        annotations:
          summary: "The database {{ $labels.database }} has failed its test restore. See 'lazuli status'."

      - alert: LazuliDatabasePasswordOutdated
        expr: max by (job, deployment) (lazuli_database_password_outdated) > 0
        for: 30m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.deployment }} lacks the newest password of a database. See 'lazuli restart'."

      - alert: LazuliProviderUnreachable
        expr: max by (job, provider) (lazuli_identity_provider_up) == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "The users of {{ $labels.provider }} cannot sign in: it does not answer. See 'lazuli provider list'."

      - alert: LazuliProviderRechecksLate
        expr: max by (job, provider) (lazuli_identity_provider_recheck_lag_seconds) > 900
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Users who are disabled at {{ $labels.provider }} may still get in. See 'lazuli provider list'."

      - alert: LazuliMailFailing
        expr: >
          sum by (job) (increase(lazuli_identity_mail_failures_total[1h])) > 0
          unless sum by (job) (increase(lazuli_identity_mails_total[1h])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Invitations and password resets are not sent. See 'lazuli mail show'."

      - alert: LazuliManyFailedSignIns
        expr: sum by (job) (rate(lazuli_identity_refusals_total[5m])) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The issuer refuses over 30 sign-ins a minute. See 'lazuli audit --kind refusal'."

      - alert: LazuliManyWrongDevicePasswords
        expr: sum by (job) (rate(lazuli_identity_device_refusals_total[5m])) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "WebDAV refuses over 15 passwords a minute. See 'lazuli audit --kind refusal'."

      - alert: LazuliWebDavFails
        expr: >
          sum by (job, instance) (rate(lazuli_webdav_requests_total{status=~"50[0234]"}[5m]))
          / sum by (job, instance) (rate(lazuli_webdav_requests_total[5m])) > 0.05
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} fails over 5 % of the requests of drives. See 'lazuli doctor'."

      - alert: LazuliNetworkProblem
        expr: lazuli_network_problem > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot give sandboxes their own networks. See 'lazuli doctor'."

      - alert: LazuliVolumeNearlyFull
        expr: max by (job, volume) (lazuli_volume_used_bytes / lazuli_volume_size_bytes) >= 0.9
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The volume {{ $labels.volume }} uses 90 % of its size or more. See 'lazuli status'."

      - alert: LazuliVolumeSnapshotOverdue
        expr: max by (job, volume) (lazuli_volume_unsaved_seconds) > 600
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The volume {{ $labels.volume }} has changes whose snapshot is overdue. See 'lazuli status'."

      - alert: LazuliVolumeWaits
        expr: max by (job, volume) (lazuli_volume_waiting) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The volume {{ $labels.volume }} waits for its node or for a failover. See 'lazuli status'."

      - alert: LazuliVolumeFailedOver
        expr: max by (job, volume) (lazuli_volume_failed_over) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "The volume {{ $labels.volume }} has gone on without its node. See 'lazuli status'."

      - alert: LazuliVolumeDamaged
        expr: max by (job, volume) (lazuli_volume_damaged) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The volume {{ $labels.volume }} has a damaged newest snapshot. See 'lazuli status'."

      - alert: LazuliBuildsWait
        expr: max by (job) (lazuli_builds_longest_wait_seconds) > 600
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "A build has waited for a node for over 10 minutes. See 'lazuli doctor'."

      - alert: LazuliBackupOverdue
        expr: max by (job) (lazuli_backup_overdue) > 0
        for: 1h
        labels: {severity: warning}
        annotations:
          summary: "The cloud's data have no recent backup. See 'lazuli backup status'."

      - alert: LazuliBackupDamaged
        expr: max by (job) (lazuli_backup_damaged) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "The last verification has found damaged backups. See 'lazuli backup status'."

      - alert: LazuliAlertReceiverFails
        expr: max by (job) (lazuli_alerts_failing_receivers) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A receiver of the cloud's alerts fails. See 'lazuli alert list'."

      - alert: LazuliAuditLogStalled
        expr: lazuli_audit_waiting > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot store its entries of the audit log. See 'lazuli status'."

      - alert: LazuliAuditLogDrops
        expr: increase(lazuli_audit_dropped_total[1h]) > 0
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has dropped entries of the audit log. See 'lazuli audit --kind gap'."

      - alert: LazuliManyRefusals
        expr: sum by (job) (rate(lazuli_admin_refusals_total[5m])) > 0.5
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The management API refuses over 30 requests a minute. See 'lazuli audit --kind refusal'."

      - alert: LazuliGarbageCollection
        expr: sum by (job, instance) (rate(jvm_gc_pause_seconds_sum{job=~"lazuli.*"}[5m])) > 0.2
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} pauses for garbage collection a fifth of the time. Raise -Xmx."
