# promtool test rules alerts-test.yml
# In each test the cloud is well for ten minutes, and the alert is silent. Then the trouble begins, and it fires.
rule_files: [alerts.yml]
tests:
  - interval: 1m
    input_series:
      - series: 'up{job="lazuli", instance="a"}'
        values: 1+0x9 0+0x60
    alert_rule_test:
      - {alertname: LazuliNodeDown, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliNodeDown
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, instance: "a"}
            exp_annotations: {summary: "a does not answer scrapes."}

  - interval: 1m
    input_series:
      - series: 'lazuli_cluster_joined{job="lazuli", instance="a"}'
        values: 1+0x9 0+0x60
    alert_rule_test:
      - {alertname: LazuliNodeNotJoined, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliNodeNotJoined
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, instance: "a"}
            exp_annotations: {summary: "a runs, but is no member of the cluster."}

  - interval: 1m
    input_series:
      - series: 'lazuli_node_warnings{job="lazuli", instance="a"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliNodeWarns, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliNodeWarns
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, instance: "a"}
            exp_annotations: {summary: "a has a warning. See 'lazuli status'."}

  # The clock of a test begins at 0. The authority is not due, and the certificate for clients is renewed in time.
  - interval: 1m
    input_series:
      - series: 'lazuli_certificate_due_seconds{job="lazuli", instance="a", use="node", source="/tls/node.pem"}'
        values: 600+0x70
      - series: 'lazuli_certificate_due_seconds{job="lazuli", instance="a", use="authority", source="/tls/ca.pem"}'
        values: 86400+0x70
      - series: 'lazuli_certificate_due_seconds{job="lazuli", instance="a", use="clients", source="ACME"}'
        values: 600+0x9 86400+0x60
    alert_rule_test:
      - {alertname: LazuliCertificateEnds, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliCertificateEnds
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, instance: "a", use: "node", source: "/tls/node.pem"}
            exp_annotations: {summary: "A certificate of a ends soon or has ended: /tls/node.pem. Renew it."}

  - interval: 1m
    input_series:
      - series: 'lazuli_master_key_missing{job="lazuli", instance="a"}'
        values: 0+0x9 1+0x60
      - series: 'lazuli_secrets_outdated{job="lazuli", instance="a", deployment="shop"}'
        values: 1+0x70
    alert_rule_test:
      - {alertname: LazuliMasterKeyMissing, eval_time: 9m, exp_alerts: []}
      - {alertname: LazuliSecretOutdated, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliMasterKeyMissing
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, instance: "a"}
            exp_annotations: {summary: "a lacks the master key and is not ready. Copy the file from another node."}
      - alertname: LazuliSecretOutdated
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, deployment: "shop"}
            exp_annotations: {summary: "shop lacks the newest version of a secret. See 'lazuli config'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_metrics_source_up{job="lazuli", instance="a", source="queues"}'
        values: 1+0x9 0+0x60
    alert_rule_test:
      - {alertname: LazuliMetricsIncomplete, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliMetricsIncomplete
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, instance: "a", source: "queues"}
            exp_annotations: {summary: "a gives no figures of queues. See its node.log."}

  - interval: 1m
    input_series:
      - series: 'lazuli_raft_leader{job="lazuli", instance="a", group="0"}'
        values: 1+0x9 0+0x60
      - series: 'lazuli_raft_leader{job="lazuli", instance="b", group="0"}'
        values: 0+0x9 0+0x60
    alert_rule_test:
      - {alertname: LazuliGroupWithoutLeader, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliGroupWithoutLeader
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, group: "0"}
            exp_annotations: {summary: "Group 0 has no leader. Start the nodes that hold its replicas."}

  - interval: 1m
    input_series:
      - series: 'lazuli_raft_peer_up{job="lazuli", instance="a", group="0", peer="b"}'
        values: 1+0x9 0+0x60
    alert_rule_test:
      - {alertname: LazuliReplicaDown, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliReplicaDown
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, instance: "a", group: "0", peer: "b"}
            exp_annotations: {summary: "Group 0 lacks its replica at b."}

  - interval: 1m
    input_series:
      - series: 'lazuli_raft_lag_entries{job="lazuli", instance="a", group="0", peer="b"}'
        values: 3+0x9 5000+0x60
    alert_rule_test:
      - {alertname: LazuliReplicaLags, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliReplicaLags
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, instance: "a", group: "0", peer: "b"}
            exp_annotations: {summary: "The replica of group 0 at b is far behind."}

  - interval: 1m
    input_series:
      - series: 'lazuli_raft_term{job="lazuli", instance="a", group="0"}'
        values: 0+0x9 2+2x60
    alert_rule_test:
      - {alertname: LazuliFrequentElections, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliFrequentElections
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, group: "0"}
            exp_annotations: {summary: "Group 0 keeps changing its leader. Check network and load."}

  - interval: 1m
    input_series:
      - series: 'lazuli_raft_commit_duration_seconds_bucket{job="lazuli", instance="a", group="0", le="1.0"}'
        values: 0+60x9 540+0x60
      - series: 'lazuli_raft_commit_duration_seconds_bucket{job="lazuli", instance="a", group="0", le="2.5"}'
        values: 0+60x9 600+60x60
      - series: 'lazuli_raft_commit_duration_seconds_bucket{job="lazuli", instance="a", group="0", le="+Inf"}'
        values: 0+60x9 600+60x60
    alert_rule_test:
      - {alertname: LazuliSlowCommits, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliSlowCommits
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, group: "0"}
            exp_annotations: {summary: "Commits of group 0 take over a second. Check the disks."}

  - interval: 1m
    input_series:
      - series: 'lazuli_disk_free_bytes{job="lazuli", instance="a"}'
        values: 900+0x9 150+0x60
      - series: 'lazuli_disk_reserve_bytes{job="lazuli", instance="a"}'
        values: 100+0x9 100+0x60
    alert_rule_test:
      - {alertname: LazuliDiskNearlyFull, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliDiskNearlyFull
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, instance: "a"}
            exp_annotations: {summary: "a will soon refuse writes for lack of space."}

  - interval: 1m
    input_series:
      - series: 'lazuli_rocksdb_write_stopped{job="lazuli", instance="a", group="0"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliRocksDbStalled, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliRocksDbStalled
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, instance: "a", group: "0"}
            exp_annotations: {summary: "RocksDB on a takes no writes for group 0."}

  - interval: 1m
    input_series:
      - series: 'lazuli_placement_holder_absent{job="lazuli", instance="a", holder="b"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliChunkHolderAbsent, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliChunkHolderAbsent
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, holder: b}
            exp_annotations: {summary: "b holds bytes of blobs and does not answer. Start or replace it."}

  - interval: 1m
    input_series:
      - series: 'lazuli_placement_move_stalled{job="lazuli", instance="a", kind="repair"}'
        values: 0+0x9 1+0x60
      - series: 'lazuli_placement_move_stalled{job="lazuli", instance="a", kind="rebalance"}'
        values: 1+0x70
    alert_rule_test:
      - {alertname: LazuliRepairStalled, eval_time: 15m, exp_alerts: []}
      - alertname: LazuliRepairStalled
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical}
            exp_annotations: {summary: "Blobs lack copies, and their repair stands still. See 'lazuli status'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_placement_repair_headroom_bytes{job="lazuli", instance="a"}'
        values: 200+0x9 150+0x60
      - series: 'lazuli_placement_stored_bytes{job="lazuli", instance="a"}'
        values: 800+0x9 850+0x60
    alert_rule_test:
      - {alertname: LazuliRepairRoomLow, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliRepairRoomLow
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning}
            exp_annotations: {summary: "The room to repair the largest node runs out. Add a storage node or a disk."}

  - interval: 1m
    input_series:
      - series: 'lazuli_placement_disk_offline{job="lazuli", instance="a", holder="b", disk="/d"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliChunkDiskOffline, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliChunkDiskOffline
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, holder: b, disk: /d}
            exp_annotations: {summary: "The disk /d of b is offline. See 'lazuli status'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_placement_disk_degraded{job="lazuli", instance="a", holder="b", disk="/d"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliChunkDiskSlow, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliChunkDiskSlow
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, holder: b, disk: /d}
            exp_annotations: {summary: "The disk /d of b is slow or failing. See 'lazuli status'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_lost_blobs{job="lazuli", instance="a", state="gone"}'
        values: 0+0x9 4+0x60
    alert_rule_test:
      - {alertname: LazuliBlobsLost, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliBlobsLost
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, state: "gone"}
            exp_annotations: {summary: "All copies of some bytes are gone. See 'lazuli blob lost'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_chunks_missing{job="lazuli", instance="a"}'
        values: 0+0x9 4+0x60
      - series: 'lazuli_chunks_damaged{job="lazuli", instance="a"}'
        values: 0+0x9 0+0x60
    alert_rule_test:
      - {alertname: LazuliChunksMissing, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliChunksMissing
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, instance: "a"}
            exp_annotations: {summary: "a lacks copies of chunks that repair has not brought back."}

  - interval: 1m
    input_series:
      - series: 'lazuli_storage_request_duration_seconds_count{job="lazuli", service="queue", status="201"}'
        values: 0+100x9 1000+100x60
      - series: 'lazuli_storage_request_duration_seconds_count{job="lazuli", service="queue", status="503"}'
        values: 0+1x9 29+20x60
    alert_rule_test:
      - {alertname: LazuliStorageErrors, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliStorageErrors
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, service: "queue"}
            exp_annotations: {summary: "Over 5% of queue requests fail."}

  - interval: 1m
    input_series:
      - series: 'lazuli_storage_request_duration_seconds_bucket{job="lazuli", service="table", le="1.0"}'
        values: 0+60x9 540+0x60
      - series: 'lazuli_storage_request_duration_seconds_bucket{job="lazuli", service="table", le="2.5"}'
        values: 0+60x9 600+60x60
      - series: 'lazuli_storage_request_duration_seconds_bucket{job="lazuli", service="table", le="+Inf"}'
        values: 0+60x9 600+60x60
      - series: 'lazuli_storage_request_duration_seconds_bucket{job="lazuli", service="blob", le="1.0"}'
        values: 0+60x9 540+0x60
      - series: 'lazuli_storage_request_duration_seconds_bucket{job="lazuli", service="blob", le="2.5"}'
        values: 0+60x9 600+60x60
      - series: 'lazuli_storage_request_duration_seconds_bucket{job="lazuli", service="blob", le="+Inf"}'
        values: 0+60x9 600+60x60
    alert_rule_test:
      - {alertname: LazuliStorageSlow, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliStorageSlow
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, service: "table"}
            exp_annotations: {summary: "Over 1% of table requests take more than a second."}

  - interval: 1m
    input_series:
      - series: 'lazuli_gateway_request_duration_seconds_count{job="lazuli", deployment="shop", role="web", status="2xx"}'
        values: 0+100x9 1000+100x60
      - series: 'lazuli_gateway_request_duration_seconds_count{job="lazuli", deployment="shop", role="web", status="5xx"}'
        values: 0+1x9 29+20x60
    alert_rule_test:
      - {alertname: LazuliWebErrors, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliWebErrors
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, deployment: "shop", role: "web"}
            exp_annotations: {summary: "Over 5% of the requests to shop/web fail."}

  - interval: 1m
    input_series:
      - series: 'lazuli_gateway_staged_request_duration_seconds_count{job="lazuli", deployment="shop", role="web", status="2xx"}'
        values: 0+100x9 1000+100x60
      - series: 'lazuli_gateway_staged_request_duration_seconds_count{job="lazuli", deployment="shop", role="web", status="5xx"}'
        values: 0+1x9 29+20x60
    alert_rule_test:
      - {alertname: LazuliStagedErrors, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliStagedErrors
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, deployment: "shop", role: "web"}
            exp_annotations: {summary: "Over 5% of the requests to the staged shop/web fail."}

  - interval: 1m
    input_series:
      - series: 'lazuli_port_refusals_total{job="lazuli", deployment="shop", role="web", port="2222", reason="limit"}'
        values: 0+0x9 1+1x60
      - series: 'lazuli_port_refusals_total{job="lazuli", deployment="shop", role="web", port="2222", reason="client_network"}'
        values: 0+1x70
    alert_rule_test:
      - {alertname: LazuliPortRefusesConnections, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliPortRefusesConnections
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, deployment: "shop", role: "web", port: "2222", reason: "limit"}
            exp_annotations: {summary: "Port 2222 of shop/web refuses clients: limit."}

  - interval: 1m
    input_series:
      - series: 'lazuli_instances{job="lazuli", deployment="shop", role="web", state="Failed"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliInstancesNotReady, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliInstancesNotReady
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, deployment: "shop", role: "web"}
            exp_annotations: {summary: "shop/web has instances that are not Ready. See 'lazuli ps'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_instance_restarts_total{job="lazuli", deployment="shop", role="web"}'
        values: 0+0x9 1+1x60
    alert_rule_test:
      - {alertname: LazuliInstancesRestart, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliInstancesRestart
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, deployment: "shop", role: "web"}
            exp_annotations: {summary: "shop/web keeps restarting. See 'lazuli logs'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_queue_oldest_message_age_seconds{job="lazuli", account="shop", queue="orders"}'
        values: 0+0x9 60+60x60
      - series: 'lazuli_queue_oldest_message_age_seconds{job="lazuli", account="shop", queue="orders-poison"}'
        values: 0+0x9 60+60x60
    alert_rule_test:
      - {alertname: LazuliQueueStuck, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliQueueStuck
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, account: "shop", queue: "orders"}
            exp_annotations: {summary: "A message in shop/orders has waited for over 15 minutes."}

  - interval: 1m
    input_series:
      - series: 'lazuli_troubles{kind="job", job="lazuli", deployment="shop", role="mail"}'
        values: _x10 1+0x40 stale
    alert_rule_test:
      - {alertname: LazuliJobFails, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliJobFails
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, deployment: "shop", role: "mail"}
            exp_annotations: {summary: "The scheduled job shop/mail fails. See 'lazuli status'."}
      - {alertname: LazuliJobFails, eval_time: 52m, exp_alerts: []}

  - interval: 1m
    input_series:
      - series: 'lazuli_troubles{kind="schedule", job="lazuli", deployment="shop", role="mail"}'
        values: _x10 1+0x40 stale
    alert_rule_test:
      - {alertname: LazuliJobLate, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliJobLate
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, deployment: "shop", role: "mail"}
            exp_annotations: {summary: "The job shop/mail is over an hour behind its schedule. See 'lazuli jobs'."}
      - {alertname: LazuliJobLate, eval_time: 52m, exp_alerts: []}

  - interval: 1m
    input_series:
      - series: 'lazuli_troubles{kind="blocked", job="lazuli", deployment="shop", role="cart"}'
        values: _x10 1+0x40 stale
    alert_rule_test:
      - {alertname: LazuliKeysBlocked, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliKeysBlocked
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, deployment: "shop", role: "cart"}
            exp_annotations: {summary: "Keys of shop/cart block their threads. See 'lazuli status'."}
      - {alertname: LazuliKeysBlocked, eval_time: 52m, exp_alerts: []}

  - interval: 1m
    input_series:
      - series: 'lazuli_troubles{kind="scaling", job="lazuli", deployment="shop", role="mail"}'
        values: _x10 31+0x40 stale
    alert_rule_test:
      - {alertname: LazuliScalingHindered, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliScalingHindered
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, deployment: "shop", role: "mail"}
            exp_annotations: {summary: "shop/mail cannot follow its load. See 'lazuli status'."}
      - {alertname: LazuliScalingHindered, eval_time: 52m, exp_alerts: []}

  - interval: 1m
    input_series:
      - series: 'lazuli_troubles{kind="poison", job="lazuli", deployment="shop", role="mail"}'
        values: _x10 1+0x40 stale
    alert_rule_test:
      - {alertname: LazuliPoisonMessages, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliPoisonMessages
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, deployment: "shop", role: "mail"}
            exp_annotations: {summary: "shop/mail has given up messages. See 'lazuli status'."}
      - {alertname: LazuliPoisonMessages, eval_time: 52m, exp_alerts: []}

  - interval: 1m
    input_series:
      - series: 'lazuli_stray_poison_messages{job="lazuli", account="shop", queue="mail-poison"}'
        values: _x10 1+0x40 stale
    alert_rule_test:
      - {alertname: LazuliStrayPoisonMessages, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliStrayPoisonMessages
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, account: "shop", queue: "mail-poison"}
            exp_annotations: {summary: "shop/mail-poison holds messages. See 'lazuli queue poison'."}
      - {alertname: LazuliStrayPoisonMessages, eval_time: 52m, exp_alerts: []}

  - interval: 1m
    input_series:
      - series: 'lazuli_troubles{kind="update", job="lazuli", deployment="shop"}'
        values: _x10 1+0x40 stale
    alert_rule_test:
      - {alertname: LazuliUpdateFailed, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliUpdateFailed
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, deployment: "shop"}
            exp_annotations: {summary: "The last update of shop has failed. See 'lazuli history'."}
      - {alertname: LazuliUpdateFailed, eval_time: 52m, exp_alerts: []}

  - interval: 1m
    input_series:
      - series: 'lazuli_workflow_oldest_work_age_seconds{job="lazuli", account="shop", hub="orders"}'
        values: 0+0x9 60+60x60
    alert_rule_test:
      - {alertname: LazuliWorkflowsWait, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliWorkflowsWait
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, account: "shop", hub: "orders"}
            exp_annotations: {summary: "Work in the hub shop/orders has waited for a worker for over 15 minutes."}

  - interval: 1m
    input_series:
      - series: 'lazuli_workflows{job="lazuli", account="shop", hub="orders", status="Held"}'
        values: 0+0x9 2+0x60
    alert_rule_test:
      - {alertname: LazuliWorkflowsHeld, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliWorkflowsHeld
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, account: "shop", hub: "orders"}
            exp_annotations: {summary: "The hub shop/orders holds workflows. See 'lazuli doctor'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_workflow_entity_waiting_operations{job="lazuli", account="shop", hub="orders"}'
        values: 3+0x70
      - series: 'lazuli_workflow_entity_operations_total{job="lazuli", account="shop", hub="orders"}'
        values: 0+1x9 9+0x60
      - series: 'lazuli_workflow_entity_waiting_operations{job="lazuli", account="shop", hub="busy"}'
        values: 3+0x70
      - series: 'lazuli_workflow_entity_operations_total{job="lazuli", account="shop", hub="busy"}'
        values: 0+1x70
      - series: 'lazuli_workflow_entity_waiting_operations{job="lazuli", account="shop", hub="restored"}'
        values: 3+0x70
      - series: 'lazuli_workflow_entity_operations_total{job="lazuli", account="shop", hub="restored"}'
        values: 9+0x70
      - series: 'lazuli_workflow_hub_paused{job="lazuli", account="shop", hub="restored"}'
        values: 1+0x70
    alert_rule_test:
      - {alertname: LazuliDurableEntitiesWait, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliDurableEntitiesWait
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, account: "shop", hub: "orders"}
            exp_annotations: {summary: "Operations of durable entities wait in the hub shop/orders, and none finishes. See 'lazuli doctor'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_workflow_entity_failed_signals_total{job="lazuli", account="shop", hub="orders"}'
        values: 4+0x35 5+0x30
      - series: 'lazuli_workflow_entity_failed_signals_total{job="lazuli", account="shop", hub="mended"}'
        values: 0+0x9 7+0x60
    alert_rule_test:
      - {alertname: LazuliDurableEntitySignalsFail, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliDurableEntitySignalsFail
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, account: "shop", hub: "orders"}
            exp_annotations: {summary: "Signals to durable entities in the hub shop/orders fail. See the logs of its workers."}

  - interval: 1m
    input_series:
      - series: 'lazuli_workflow_hub_paused{job="lazuli", account="shop", hub="orders"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliHubPaused, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliHubPaused
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, account: "shop", hub: "orders"}
            exp_annotations: {summary: "The hub shop/orders is paused. See 'lazuli workflow hub resume'."}

  - interval: 1m
    input_series:
      - series: 'jvm_gc_pause_seconds_sum{job="lazuli", instance="a"}'
        values: 0+1x9 29+20x60
    alert_rule_test:
      - {alertname: LazuliGarbageCollection, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliGarbageCollection
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, instance: "a"}
            exp_annotations: {summary: "a pauses for garbage collection a fifth of the time. Raise -Xmx."}

  - interval: 1m
    input_series:
      - series: 'lazuli_rocksdb_background_errors{job="lazuli", instance="a", group="0"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliRocksDbErrors, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliRocksDbErrors
        eval_time: 15m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, instance: "a", group: "0"}
            exp_annotations: {summary: "A flush or compaction of group 0 has failed on a."}

  - interval: 1m
    input_series:
      - series: 'lazuli_raft_stopped{job="lazuli", instance="a", group="0"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliReplicaStopped, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliReplicaStopped
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, instance: "a", group: "0"}
            exp_annotations: {summary: "The replica of group 0 on a has stopped."}

  - interval: 1m
    input_series:
      - series: 'lazuli_store_damaged{job="lazuli", instance="a", kind="diverged"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliStoreDamaged, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliStoreDamaged
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, instance: "a", kind: "diverged"}
            exp_annotations: {summary: "a has a replica that is damaged or has diverged. See 'lazuli status'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_store_repairs_total{job="lazuli", instance="a"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliStoreRepaired, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliStoreRepaired
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, instance: "a"}
            exp_annotations: {summary: "a has repaired a replica. Look after its disk."}

  - interval: 1m
    input_series:
      - series: 'lazuli_audit_waiting{job="lazuli", instance="a"}'
        values: 0+0x9 5+0x60
      - series: 'lazuli_audit_dropped_total{job="lazuli", instance="a"}'
        values: 0+0x29 7+0x40
    alert_rule_test:
      - {alertname: LazuliAuditLogStalled, eval_time: 15m, exp_alerts: []}
      - alertname: LazuliAuditLogStalled
        eval_time: 25m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, instance: "a"}
            exp_annotations: {summary: "a cannot store its entries of the audit log. See 'lazuli status'."}
      - {alertname: LazuliAuditLogDrops, eval_time: 25m, exp_alerts: []}
      - alertname: LazuliAuditLogDrops
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, instance: "a"}
            exp_annotations: {summary: "a has dropped entries of the audit log. See 'lazuli audit --kind gap'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_admin_refusals_total{job="lazuli", instance="a", reason="unauthenticated"}'
        values: 0+1x9 60+60x60
    alert_rule_test:
      - {alertname: LazuliManyRefusals, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliManyRefusals
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning}
            exp_annotations: {summary: "The management API refuses over 30 requests a minute. See 'lazuli audit --kind refusal'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_database_serves{job="lazuli", instance="a", database="shop"}'
        values: 1+0x9 0+0x60
    alert_rule_test:
      - {alertname: LazuliDatabaseDown, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliDatabaseDown
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, database: "shop"}
            exp_annotations: {summary: "The database shop does not serve. See 'lazuli database show'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_database_health{job="lazuli", instance="a", database="shop", health="ready"}'
        values: 1+0x9 stale
      - series: 'lazuli_database_health{job="lazuli", instance="a", database="shop", health="degraded"}'
        values: _x10 1+0x60
    alert_rule_test:
      - {alertname: LazuliDatabaseDegraded, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliDatabaseDegraded
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, database: "shop"}
            exp_annotations: {summary: "The database shop lacks a copy. See 'lazuli database show'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_database_read_only{job="lazuli", instance="a", database="shop"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliDatabaseReadOnly, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliDatabaseReadOnly
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, database: "shop"}
            exp_annotations: {summary: "The database shop is read-only for lack of room. See 'lazuli doctor'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_report_failing{job="lazuli", instance="a", database="shop", report="sales"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliReportFails, eval_time: 15m, exp_alerts: []}
      - alertname: LazuliReportFails
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, database: "shop", report: "sales"}
            exp_annotations: {summary: "The schedule of the report sales of shop fails. See 'lazuli report show'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_database_lag_bytes{job="lazuli", instance="a", database="shop"}'
        values: 4096+0x9 200000000+0x60
    alert_rule_test:
      - {alertname: LazuliDatabaseLags, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliDatabaseLags
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, database: "shop"}
            exp_annotations: {summary: "A standby of the database shop is over 128 MiB behind."}

  - interval: 1m
    input_series:
      - series: 'lazuli_database_connections{job="lazuli", instance="a", database="shop"}'
        values: 89+0x9 90+0x60
      - series: 'lazuli_database_max_connections{job="lazuli", instance="a", database="shop"}'
        values: 100+0x70
      - series: 'lazuli_database_oldest_transaction_seconds{job="lazuli", instance="a", database="shop"}'
        values: 0+60x70
      - series: 'lazuli_database_transaction_id_age{job="lazuli", instance="a", database="shop"}'
        values: 200000000+0x9 1000000000+0x60
    alert_rule_test:
      - {alertname: LazuliDatabaseConnectionsRunOut, eval_time: 9m, exp_alerts: []}
      - {alertname: LazuliDatabaseLongTransaction, eval_time: 59m, exp_alerts: []}
      - {alertname: LazuliDatabaseNearsWraparound, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliDatabaseConnectionsRunOut
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, database: "shop"}
            exp_annotations: {summary: "The database shop uses 90% of its connections. See 'lazuli database sessions'."}
      - alertname: LazuliDatabaseLongTransaction
        eval_time: 65m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, database: "shop"}
            exp_annotations: {summary: "A transaction of the database shop is over an hour old. See 'lazuli database sessions'."}
      - alertname: LazuliDatabaseNearsWraparound
        eval_time: 20m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, database: "shop"}
            exp_annotations: {summary: "The database shop has used half of its transaction ids. See 'lazuli doctor'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_database_failovers_total{job="lazuli", instance="a", database="shop"}'
        values: 2+0x9 stale
      - series: 'lazuli_database_failovers_total{job="lazuli", instance="b", database="shop"}'
        values: _x10 3+0x60
    alert_rule_test:
      - {alertname: LazuliDatabaseFailedOver, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliDatabaseFailedOver
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, database: "shop"}
            exp_annotations: {summary: "The database shop has failed over. See 'lazuli events'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_database_archive_failing{job="lazuli", instance="a", database="shop"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliDatabaseArchiveFails, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliDatabaseArchiveFails
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, database: "shop"}
            exp_annotations: {summary: "The archive of the database shop fails. See 'lazuli status'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_database_archive_test_failed{job="lazuli", instance="a", database="shop"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliDatabaseTestRestoreFailed, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliDatabaseTestRestoreFailed
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, database: "shop"}
            exp_annotations: {summary: "The database shop has failed its test restore. See 'lazuli status'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_database_password_outdated{job="lazuli", instance="a", deployment="shop"}'
        values: _x10 1+0x60
    alert_rule_test:
      - {alertname: LazuliDatabasePasswordOutdated, eval_time: 20m, exp_alerts: []}
      - alertname: LazuliDatabasePasswordOutdated
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, deployment: "shop"}
            exp_annotations: {summary: "shop lacks the newest password of a database. See 'lazuli restart'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_identity_mail_failures_total{job="lazuli", instance="a"}'
        values: 0+0x9 1+0x60
      - series: 'lazuli_identity_mails_total{job="lazuli", instance="a"}'
        values: 4+0x39 5+0x30
    alert_rule_test:
      - {alertname: LazuliMailFailing, eval_time: 15m, exp_alerts: []}
      - alertname: LazuliMailFailing
        eval_time: 30m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning}
            exp_annotations: {summary: "Invitations and password resets are not sent. See 'lazuli mail show'."}
      - {alertname: LazuliMailFailing, eval_time: 45m, exp_alerts: []}

  - interval: 1m
    input_series:
      - series: 'lazuli_identity_provider_up{job="lazuli", instance="a", provider="corp"}'
        values: 1+0x9 0+0x60
      - series: 'lazuli_identity_provider_recheck_lag_seconds{job="lazuli", instance="a", provider="corp"}'
        values: 240+0x9 300+60x60
      - series: 'lazuli_identity_refusals_total{job="lazuli", instance="a"}'
        values: 0+1x9 10+60x60
    alert_rule_test:
      - {alertname: LazuliProviderUnreachable, eval_time: 20m, exp_alerts: []}
      - {alertname: LazuliManyFailedSignIns, eval_time: 15m, exp_alerts: []}
      - alertname: LazuliProviderUnreachable
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, provider: "corp"}
            exp_annotations: {summary: "The users of corp cannot sign in: it does not answer. See 'lazuli provider list'."}
      - {alertname: LazuliProviderRechecksLate, eval_time: 20m, exp_alerts: []}
      - alertname: LazuliProviderRechecksLate
        eval_time: 25m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, provider: "corp"}
            exp_annotations: {summary: "Users who are disabled at corp may still get in. See 'lazuli provider list'."}
      - alertname: LazuliManyFailedSignIns
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning}
            exp_annotations: {summary: "The issuer refuses over 30 sign-ins a minute. See 'lazuli audit --kind refusal'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_identity_device_refusals_total{job="lazuli", instance="a"}'
        values: 0+1x9 10+20x60
      - series: 'lazuli_webdav_requests_total{job="lazuli", instance="a", status="207"}'
        values: 0+100x70
      - series: 'lazuli_webdav_requests_total{job="lazuli", instance="a", status="503"}'
        values: 0+1x9 10+20x60
    alert_rule_test:
      - {alertname: LazuliManyWrongDevicePasswords, eval_time: 15m, exp_alerts: []}
      - {alertname: LazuliWebDavFails, eval_time: 15m, exp_alerts: []}
      - alertname: LazuliManyWrongDevicePasswords
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning}
            exp_annotations: {summary: "WebDAV refuses over 15 passwords a minute. See 'lazuli audit --kind refusal'."}
      - alertname: LazuliWebDavFails
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, instance: "a"}
            exp_annotations: {summary: "a fails over 5 % of the requests of drives. See 'lazuli doctor'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_network_problem{job="lazuli", instance="a"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliNetworkProblem, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliNetworkProblem
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, instance: "a"}
            exp_annotations: {summary: "a cannot give sandboxes their own networks. See 'lazuli doctor'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_volume_used_bytes{job="lazuli", instance="a", volume="wiki/web/0/data"}'
        values: 89+0x9 90+0x60
      - series: 'lazuli_volume_size_bytes{job="lazuli", instance="a", volume="wiki/web/0/data"}'
        values: 100+0x9 100+0x60
      - series: 'lazuli_volume_unsaved_seconds{job="lazuli", instance="a", volume="wiki/web/0/data"}'
        values: 600+0x9 601+0x60
      - series: 'lazuli_volume_waiting{job="lazuli", instance="a", volume="wiki/web/0/data"}'
        values: 0+0x9 1+0x60
      - series: 'lazuli_volume_failed_over{job="lazuli", instance="a", volume="wiki/web/0/data"}'
        values: 0+0x9 1+0x60
      - series: 'lazuli_volume_damaged{job="lazuli", instance="a", volume="wiki/web/0/data"}'
        values: 0+0x9 1+0x60
    alert_rule_test:
      - {alertname: LazuliVolumeNearlyFull, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliVolumeNearlyFull
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, volume: "wiki/web/0/data"}
            exp_annotations: {summary: "The volume wiki/web/0/data uses 90 % of its size or more. See 'lazuli status'."}
      - {alertname: LazuliVolumeSnapshotOverdue, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliVolumeSnapshotOverdue
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, volume: "wiki/web/0/data"}
            exp_annotations: {summary: "The volume wiki/web/0/data has changes whose snapshot is overdue. See 'lazuli status'."}
      - {alertname: LazuliVolumeWaits, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliVolumeWaits
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, volume: "wiki/web/0/data"}
            exp_annotations: {summary: "The volume wiki/web/0/data waits for its node or for a failover. See 'lazuli status'."}
      - {alertname: LazuliVolumeFailedOver, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliVolumeFailedOver
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning, volume: "wiki/web/0/data"}
            exp_annotations: {summary: "The volume wiki/web/0/data has gone on without its node. See 'lazuli status'."}
      - {alertname: LazuliVolumeDamaged, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliVolumeDamaged
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical, volume: "wiki/web/0/data"}
            exp_annotations: {summary: "The volume wiki/web/0/data has a damaged newest snapshot. See 'lazuli status'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_backup_overdue{job="lazuli", instance="a"}'
        values: 0x10 1x80
      - series: 'lazuli_backup_damaged{job="lazuli", instance="a"}'
        values: 0x10 1x80
      - series: 'lazuli_alerts_failing_receivers{job="lazuli", instance="a"}'
        values: 0x10 1x80
    alert_rule_test:
      - {alertname: LazuliAlertReceiverFails, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliAlertReceiverFails
        eval_time: 80m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning}
            exp_annotations: {summary: "A receiver of the cloud's alerts fails. See 'lazuli alert list'."}
      - {alertname: LazuliBackupOverdue, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliBackupOverdue
        eval_time: 80m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning}
            exp_annotations: {summary: "The cloud's data have no recent backup. See 'lazuli backup status'."}
      - {alertname: LazuliBackupDamaged, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliBackupDamaged
        eval_time: 80m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: critical}
            exp_annotations: {summary: "The last verification has found damaged backups. See 'lazuli backup status'."}

  - interval: 1m
    input_series:
      - series: 'lazuli_builds_longest_wait_seconds{job="lazuli", instance="a"}'
        values: 0+60x60
    alert_rule_test:
      - {alertname: LazuliBuildsWait, eval_time: 9m, exp_alerts: []}
      - alertname: LazuliBuildsWait
        eval_time: 45m
        exp_alerts:
          - exp_labels: {job: lazuli, severity: warning}
            exp_annotations: {summary: "A build has waited for a node for over 10 minutes. See 'lazuli doctor'."}
