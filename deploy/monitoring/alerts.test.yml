# Run with `promtool test rules alerts.test.yml`. Each series has one sample per minute.
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - name: a node that stays down fires, but a quick restart and another job do not
    interval: 1m
    input_series:
      - series: up{job="sordini",instance="a"}
        values: "1 1 0x10"
      - series: up{job="sordini",instance="b"}
        values: "1 1 0 1x10"
      - series: up{job="other",instance="c"}
        values: "0x12"
    alert_rule_test:
      - { eval_time: 3m, alertname: SordiniNodeDown, exp_alerts: [] }
      - eval_time: 5m
        alertname: SordiniNodeDown
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, instance: a }
            exp_annotations:
              summary: Prometheus cannot scrape node a.
              runbook: docs/operations/monitoring.md#sordininodedown

  - name: a failover does not fire, but no or two active controllers do
    interval: 1m
    input_series:
      - series: up{job="sordini",instance="a"}
        values: "1x12"
      - series: kafka_controller_kafkacontroller_activecontrollercount{job="sordini",instance="a"}
        values: "1 1 0 0 0 0 0 0 1 1 1"
      - series: kafka_controller_kafkacontroller_activecontrollercount{job="sordini",instance="b"}
        values: "0 0 0 1 1 0 0 0 1 1 1"
    alert_rule_test:
      - { eval_time: 2m, alertname: SordiniActiveControllerCount, exp_alerts: [] }
      - { eval_time: 4m, alertname: SordiniActiveControllerCount, exp_alerts: [] }
      - eval_time: 7m
        alertname: SordiniActiveControllerCount
        exp_alerts:
          - exp_labels: { severity: critical, job: sordini }
            exp_annotations:
              summary: Cluster sordini has 0 active controllers instead of 1.
              runbook: docs/operations/monitoring.md#sordiniactivecontrollercount
      - eval_time: 10m
        alertname: SordiniActiveControllerCount
        exp_alerts:
          - exp_labels: { severity: critical, job: sordini }
            exp_annotations:
              summary: Cluster sordini has 2 active controllers instead of 1.
              runbook: docs/operations/monitoring.md#sordiniactivecontrollercount

  - name: the loss of all controllers fires although their metric is gone
    interval: 1m
    input_series:
      - series: up{job="sordini",instance="a"}
        values: "1 1 0x5"
      - series: kafka_controller_kafkacontroller_activecontrollercount{job="sordini",instance="a"}
        values: "1 1 stale"
    alert_rule_test:
      - { eval_time: 1m, alertname: SordiniActiveControllerCount, exp_alerts: [] }
      - eval_time: 4m
        alertname: SordiniActiveControllerCount
        exp_alerts:
          - exp_labels: { severity: critical, job: sordini }
            exp_annotations:
              summary: Cluster sordini has 0 active controllers instead of 1.
              runbook: docs/operations/monitoring.md#sordiniactivecontrollercount

  - name: partitions that stay stalled fire
    interval: 1m
    input_series:
      - series: sordini_broker_stalled_partitions{job="sordini",instance="a"}
        values: "0 3 0 3x5"
    alert_rule_test:
      - { eval_time: 1m, alertname: SordiniPartitionsStalled, exp_alerts: [] }
      - eval_time: 5m
        alertname: SordiniPartitionsStalled
        exp_alerts:
          - exp_labels: { severity: critical, job: sordini }
            exp_annotations:
              summary: 3 replicas of sordini wait for a node that is gone.
              runbook: docs/operations/monitoring.md#sordinipartitionsstalled

  - name: a critical finding fires soon, a warning only if it outlasts a restart, and a note never
    interval: 1m
    input_series:
      - series: sordini_health_finding{job="sordini",instance="a",code="disk-failed",severity="critical"}
        values: "0 1x4 0x10"
      - series: sordini_health_finding{job="sordini",instance="a",code="voters-down",severity="warning"}
        values: "0 1x3 0 1x10"
      - series: sordini_health_finding{job="sordini",instance="b",code="voters-down",severity="warning"}
        values: "0 1x3 0 1x10"
      - series: sordini_health_finding{job="sordini",instance="a",code="brokers-draining",severity="info"}
        values: "1x15"
    alert_rule_test:
      - { eval_time: 1m, alertname: SordiniUnhealthy, exp_alerts: [] }
      - eval_time: 4m
        alertname: SordiniUnhealthy
        exp_alerts:
          - exp_labels: { severity: critical, job: sordini, code: disk-failed }
            exp_annotations:
              summary: Cluster sordini reports disk-failed.
              runbook: docs/operations/monitoring.md#sordiniunhealthy
      - eval_time: 13m
        alertname: SordiniUnhealthy
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, code: voters-down }
            exp_annotations:
              summary: Cluster sordini reports voters-down.
              runbook: docs/operations/monitoring.md#sordiniunhealthy

  - name: a finding about an application has its own alert
    interval: 1m
    input_series:
      - series: sordini_health_finding{job="sordini",code="apps-blocked",severity="warning",scope="application"}
        values: "1x10"
      - series: sordini_health_finding{job="sordini",code="apps-failing",severity="info",scope="application"}
        values: "1x10"
      - series: sordini_health_finding{job="sordini",code="jobs-lost",severity="warning",scope="cluster"}
        values: "1x10"
    alert_rule_test:
      - eval_time: 8m
        alertname: SordiniApplicationProblem
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, code: apps-blocked }
            exp_annotations:
              summary: A group, a queue or a Streams app of sordini reports apps-blocked.
              runbook: docs/operations/monitoring.md#sordiniapplicationproblem
      - eval_time: 8m
        alertname: SordiniUnhealthy
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, code: jobs-lost }
            exp_annotations:
              summary: Cluster sordini reports jobs-lost.
              runbook: docs/operations/monitoring.md#sordiniunhealthy

  - name: a disk fires if it is almost full or fills steadily, but not if it is stable or empty
    interval: 1m
    input_series:
      - series: sordini_disk_size_bytes{job="sordini",instance="a"}
        values: "1000x60"
      - series: sordini_disk_size_bytes{job="sordini",instance="b"}
        values: "1000x60"
      - series: sordini_disk_size_bytes{job="sordini",instance="c"}
        values: "1000x60"
      - series: sordini_disk_size_bytes{job="sordini",instance="d"}
        values: "1000x60"
      - series: sordini_disk_free_bytes{job="sordini",instance="a"}
        values: "50x60"
      - series: sordini_disk_free_bytes{job="sordini",instance="b"}
        values: "280-1x60"
      - series: sordini_disk_free_bytes{job="sordini",instance="c"}
        values: "200x60"
      - series: sordini_disk_free_bytes{job="sordini",instance="d"}
        values: "600-5x60"
    alert_rule_test:
      - eval_time: 60m
        alertname: SordiniDiskFullSoon
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, instance: a }
            exp_annotations:
              summary: a has 5% of its disk left.
              runbook: docs/operations/monitoring.md#sordinidiskfullsoon
          - exp_labels: { severity: warning, job: sordini, instance: b }
            exp_annotations:
              summary: b has 22% of its disk left.
              runbook: docs/operations/monitoring.md#sordinidiskfullsoon

  - name: an overdue certificate fires one alert, and a short-lived one fires none
    interval: 1m
    input_series:
      - series: sordini_health_finding{job="sordini",code="certificates-expiring",severity="warning"}
        values: "1x20"
      - series: sordini_health_finding{job="sordini-b",code="certificates-expiring"}
        values: "0x20"
      - series: sordini_certificate_expiry_timestamp_seconds{job="sordini-b",instance="b"}
        values: "3600x20"
    alert_rule_test:
      - eval_time: 15m
        alertname: SordiniUnhealthy
        exp_alerts: []
      - eval_time: 15m
        alertname: SordiniCertificateExpiresSoon
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini }
            exp_annotations:
              summary: A certificate of cluster sordini expires soon or has expired.
              runbook: docs/operations/monitoring.md#sordinicertificateexpiressoon

  - name: an event loop that stays busy fires, but a burst does not
    interval: 1m
    input_series:
      - series: nodejs_eventloop_utilization_seconds_total{job="sordini",instance="a"}
        values: "0+57x20"
      - series: nodejs_eventloop_utilization_seconds_total{job="sordini",instance="b"}
        values: "0+10x12 180+60x7"
    alert_rule_test:
      - eval_time: 20m
        alertname: SordiniEventLoopSaturated
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, instance: a }
            exp_annotations:
              summary: The event loop of a is 95% busy.
              runbook: docs/operations/monitoring.md#sordinieventloopsaturated

  - name: a lasting delay of the event loop fires, but a spike does not
    interval: 1m
    input_series:
      - series: nodejs_eventloop_lag_p99_seconds{job="sordini",instance="a"}
        values: "0.25x10"
      - series: nodejs_eventloop_lag_p99_seconds{job="sordini",instance="b"}
        values: "0.01x5 2 0.01x5"
    alert_rule_test:
      - eval_time: 6m
        alertname: SordiniEventLoopDelay
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, instance: a }
            exp_annotations:
              summary: a delays its work by 250ms.
              runbook: docs/operations/monitoring.md#sordinieventloopdelay

  - name: a stuck group is told from a slow one
    interval: 1m
    input_series:
      - series: >-
          kafka_consumergroup_current_offset{
          job="sordini",instance="a",consumergroup="stuck",topic="t",partition="0"}
        values: "7x30"
      - series: >-
          kafka_consumergroup_current_offset_sum{
          job="sordini",instance="a",consumergroup="stuck",topic="t"}
        values: "7x30"
      - series: >-
          kafka_consumergroup_lag_sum{
          job="sordini",instance="a",consumergroup="stuck",topic="t"}
        values: "10+100x30"
      - series: >-
          sordini_consumergroup_lag_seconds{
          job="sordini",instance="a",consumergroup="stuck",topic="t",partition="0"}
        values: "60+60x30"
      - series: >-
          kafka_consumergroup_current_offset{
          job="sordini",instance="a",consumergroup="slow",topic="t",partition="0"}
        values: "0+50x30"
      - series: >-
          kafka_consumergroup_current_offset_sum{
          job="sordini",instance="a",consumergroup="slow",topic="t"}
        values: "0+50x30"
      - series: >-
          kafka_consumergroup_lag_sum{
          job="sordini",instance="a",consumergroup="slow",topic="t"}
        values: "10+50x30"
      - series: >-
          sordini_consumergroup_lag_seconds{
          job="sordini",instance="a",consumergroup="slow",topic="t",partition="0"}
        values: "60+30x30"
    alert_rule_test:
      - eval_time: 20m
        alertname: SordiniConsumerStuck
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, consumergroup: stuck, topic: t }
            exp_annotations:
              summary: Group stuck is stuck in 1 partitions of t.
              runbook: docs/operations/monitoring.md#sordiniconsumerstuck
      - eval_time: 20m
        alertname: SordiniConsumerLagGrowing
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, consumergroup: slow, topic: t }
            exp_annotations:
              summary: Group slow reads t slower than it is written.
              runbook: docs/operations/monitoring.md#sordiniconsumerlaggrowing

  - name: a failed scrape does not interrupt the alert for a slow group
    interval: 1m
    input_series:
      - series: >-
          kafka_consumergroup_current_offset{
          job="sordini",instance="a",consumergroup="slow",topic="t",partition="0"}
        values: "0+50x17 stale 950+50x5"
      - series: >-
          kafka_consumergroup_current_offset_sum{
          job="sordini",instance="a",consumergroup="slow",topic="t"}
        values: "0+50x17 stale 950+50x5"
      - series: >-
          kafka_consumergroup_lag_sum{
          job="sordini",instance="a",consumergroup="slow",topic="t"}
        values: "10+50x17 stale 960+50x5"
      - series: >-
          sordini_consumergroup_lag_seconds{
          job="sordini",instance="a",consumergroup="slow",topic="t",partition="0"}
        values: "600x17 stale 600x5"
    alert_rule_test:
      - eval_time: 20m
        alertname: SordiniConsumerLagGrowing
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, consumergroup: slow, topic: t }
            exp_annotations:
              summary: Group slow reads t slower than it is written.
              runbook: docs/operations/monitoring.md#sordiniconsumerlaggrowing

  - name: a group that is idle or catching up does not fire
    interval: 1m
    input_series:
      - series: >-
          kafka_consumergroup_current_offset{
          job="sordini",instance="a",consumergroup="idle",topic="t",partition="0"}
        values: "7x30"
      - series: >-
          kafka_consumergroup_current_offset_sum{
          job="sordini",instance="a",consumergroup="idle",topic="t"}
        values: "7x30"
      - series: >-
          kafka_consumergroup_lag_sum{
          job="sordini",instance="a",consumergroup="idle",topic="t"}
        values: "0x30"
      - series: >-
          sordini_consumergroup_lag_seconds{
          job="sordini",instance="a",consumergroup="idle",topic="t",partition="0"}
        values: "0x30"
      - series: >-
          kafka_consumergroup_current_offset{
          job="sordini",instance="a",consumergroup="replay",topic="t",partition="0"}
        values: "0+200x30"
      - series: >-
          kafka_consumergroup_current_offset_sum{
          job="sordini",instance="a",consumergroup="replay",topic="t"}
        values: "0+200x30"
      - series: >-
          kafka_consumergroup_lag_sum{
          job="sordini",instance="a",consumergroup="replay",topic="t"}
        values: "9000-100x30"
      - series: >-
          sordini_consumergroup_lag_seconds{
          job="sordini",instance="a",consumergroup="replay",topic="t",partition="0"}
        values: "9000-60x30"
    alert_rule_test:
      - { eval_time: 20m, alertname: SordiniConsumerStuck, exp_alerts: [] }
      - { eval_time: 20m, alertname: SordiniConsumerLagGrowing, exp_alerts: [] }

  - name: a stuck group keeps firing when its coordinator moves
    interval: 1m
    input_series:
      - series: >-
          kafka_consumergroup_current_offset{
          job="sordini",instance="a",consumergroup="g",topic="t",partition="0"}
        values: "7x14 stale"
      - series: >-
          kafka_consumergroup_current_offset_sum{
          job="sordini",instance="a",consumergroup="g",topic="t"}
        values: "7x14 stale"
      - series: kafka_consumergroup_lag_sum{job="sordini",instance="a",consumergroup="g",topic="t"}
        values: "5x14 stale"
      - series: >-
          sordini_consumergroup_lag_seconds{
          job="sordini",instance="a",consumergroup="g",topic="t",partition="0"}
        values: "900x14 stale"
      - series: >-
          kafka_consumergroup_current_offset{
          job="sordini",instance="b",consumergroup="g",topic="t",partition="0"}
        values: "_x15 7x10"
      - series: >-
          kafka_consumergroup_current_offset_sum{
          job="sordini",instance="b",consumergroup="g",topic="t"}
        values: "_x15 7x10"
      - series: kafka_consumergroup_lag_sum{job="sordini",instance="b",consumergroup="g",topic="t"}
        values: "_x15 5x10"
      - series: >-
          sordini_consumergroup_lag_seconds{
          job="sordini",instance="b",consumergroup="g",topic="t",partition="0"}
        values: "_x15 900x10"
    alert_rule_test:
      - eval_time: 16m
        alertname: SordiniConsumerStuck
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, consumergroup: g, topic: t }
            exp_annotations:
              summary: Group g is stuck in 1 partitions of t.
              runbook: docs/operations/monitoring.md#sordiniconsumerstuck

  - name: a broken queue fires its alerts, and a busy one does not
    interval: 1m
    input_series:
      - series: sordini_queue_workers{job="sordini",queue="broken"}
        values: "0x15"
      - series: sordini_queue_workers{job="sordini",queue="busy"}
        values: "2x15"
      - series: sordini_queue_oldest_job_age_seconds{job="sordini",queue="broken",topic="t"}
        values: "900x15"
      - series: sordini_queue_oldest_job_age_seconds{job="sordini",queue="busy",topic="t"}
        values: "900x15"
      - series: sordini_queue_dead_lettering_jobs{job="sordini",queue="broken",topic="t"}
        values: "3x15"
      - series: sordini_queue_dead_lettering_jobs{job="sordini",queue="busy",topic="t"}
        values: "3x15"
      - series: sordini_queue_dead_jobs{job="sordini",queue="broken",topic="t"}
        values: "1x15"
      - series: sordini_queue_dead_jobs{job="sordini",queue="busy",topic="t"}
        values: "1+5x15"
      - series: sordini_queue_expired_jobs{job="sordini",queue="broken",topic="t"}
        values: "0x5 4x9"
      - series: sordini_queue_expired_jobs{job="sordini",queue="busy",topic="t"}
        values: "4x15"
    alert_rule_test:
      - eval_time: 12m
        alertname: SordiniQueueWithoutWorkers
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, queue: broken }
            exp_annotations:
              summary: Queue broken has old jobs and no worker.
              runbook: docs/operations/monitoring.md#sordiniqueuewithoutworkers
      - eval_time: 12m
        alertname: SordiniDeadLettersBlocked
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, queue: broken, topic: t }
            exp_annotations:
              summary: Queue broken cannot write 3 dead letters.
              runbook: docs/operations/monitoring.md#sordinideadlettersblocked
      - eval_time: 12m
        alertname: SordiniJobsExpired
        exp_alerts:
          - exp_labels: { severity: critical, job: sordini, queue: broken, topic: t }
            exp_annotations:
              summary: Queue broken has lost unfinished jobs of t.
              runbook: docs/operations/monitoring.md#sordinijobsexpired

  - name: uploads that catch up do not fire, but stalled ones and a missing backup do
    interval: 1m
    input_series:
      - series: sordini_upload_lag_seconds{job="sordini",instance="stalled"}
        values: "4000+60x20"
      - series: sordini_upload_lag_bytes{job="sordini",instance="stalled"}
        values: "100x20"
      - series: sordini_upload_lag_seconds{job="sordini",instance="busy"}
        values: "4000+60x20"
      - series: sordini_upload_lag_bytes{job="sordini",instance="busy"}
        values: "100-1x20"
      - series: sordini_health_finding{job="sordini",code="backup-overdue",severity="warning"}
        values: "1x250"
    alert_rule_test:
      - eval_time: 15m
        alertname: SordiniUploadsStalled
        exp_alerts:
          - exp_labels: { severity: critical, job: sordini, instance: stalled }
            exp_annotations:
              summary: The uploads of stalled are an hour behind and not catching up.
              runbook: docs/operations/monitoring.md#sordiniuploadsstalled
      - eval_time: 245m
        alertname: SordiniBackupMissing
        exp_alerts:
          - exp_labels: { severity: critical, job: sordini }
            exp_annotations:
              summary: The backup of cluster sordini has been overdue for four hours.
              runbook: docs/operations/monitoring.md#sordinibackupmissing

  - name: an app that restarts once does not fire, but a dead one and a crash loop do
    interval: 1m
    input_series:
      - series: sordini_streams_app_crashed{job="sordini",streams_app="dead"}
        values: "1x20"
      - series: sordini_streams_app_recent_error{job="sordini",streams_app="dead"}
        values: "0x20"
      - series: sordini_streams_app_crashed{job="sordini",streams_app="looping"}
        values: "0x20"
      - series: sordini_streams_app_recent_error{job="sordini",streams_app="looping"}
        values: "1x20"
      - series: sordini_streams_app_crashed{job="sordini",streams_app="restarted"}
        values: "1 0x19"
      - series: sordini_streams_app_recent_error{job="sordini",streams_app="restarted"}
        values: "1x10 0x9"
      - series: sordini_streams_app_dropping{job="sordini",streams_app="restarted"}
        values: "1x10 0x9"
    alert_rule_test:
      - eval_time: 16m
        alertname: SordiniAppFailing
        exp_alerts:
          - exp_labels: { severity: critical, job: sordini, streams_app: dead }
            exp_annotations:
              summary: Streams app dead has crashed or keeps failing.
              runbook: docs/operations/monitoring.md#sordiniappfailing
          - exp_labels: { severity: critical, job: sordini, streams_app: looping }
            exp_annotations:
              summary: Streams app looping has crashed or keeps failing.
              runbook: docs/operations/monitoring.md#sordiniappfailing
      - eval_time: 5m
        alertname: SordiniAppDroppingRecords
        exp_alerts:
          - exp_labels: { severity: warning, job: sordini, streams_app: restarted }
            exp_annotations:
              summary: Streams app restarted has dropped late records.
              runbook: docs/operations/monitoring.md#sordiniappdroppingrecords
