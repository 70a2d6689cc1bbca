# Alert rules for Sordini. They match every job whose name starts with "sordini", and treat each job
# as one cluster. Each runbook is a section of the documentation, relative to the repository.
# Test changes with `promtool test rules alerts.test.yml`.
groups:
  - name: sordini-availability
    rules:
      - alert: SordiniNodeDown
        expr: up{job=~"sordini.*"} == 0
        for: 2m
        labels: { severity: warning }
        annotations:
          summary: Prometheus cannot scrape node {{ $labels.instance }}.
          runbook: docs/operations/monitoring.md#sordininodedown

      # The second half matches when no controller can be scraped at all.
      - alert: SordiniActiveControllerCount
        expr: |
          sum by (job) (
            kafka_controller_kafkacontroller_activecontrollercount{job=~"sordini.*"}
          ) != 1
          or on (job) (
            0 * count by (job) (up{job=~"sordini.*"})
            unless count by (job) (kafka_controller_kafkacontroller_activecontrollercount)
          )
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Cluster {{ $labels.job }} has {{ $value }} active controllers instead of 1.
          runbook: docs/operations/monitoring.md#sordiniactivecontrollercount

      # This covers the findings of `sordini cluster health`, with their own severities. A warning
      # must last about five minutes, so that a restart does not fire.
      - alert: SordiniUnhealthy
        expr: |
          max by (job, code, severity) (
            sordini_health_finding{job=~"sordini.*", severity="critical", scope!="application"}
          ) > 0
          or min_over_time(
            max by (job, code, severity) (
              sordini_health_finding{
                job=~"sordini.*", severity="warning", scope!="application",
                code!="certificates-expiring"
              }
            )[5m:1m]
          ) > 0
        for: 1m
        annotations:
          summary: Cluster {{ $labels.job }} reports {{ $labels.code }}.
          runbook: docs/operations/monitoring.md#sordiniunhealthy

      # Without a quorum, leaders and ISRs cannot change, so no other partition alert fires.
      - alert: SordiniPartitionsStalled
        expr: sum by (job) (sordini_broker_stalled_partitions{job=~"sordini.*"}) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: >-
            {{ $value }} replicas of {{ $labels.job }} wait for a node that is gone.
          runbook: docs/operations/monitoring.md#sordinipartitionsstalled

  - name: sordini-nodes
    rules:
      # The default retention may fill 70 % of a disk, so the trend counts only below 25 % free space.
      - alert: SordiniDiskFullSoon
        expr: |
          sordini_disk_free_bytes{job=~"sordini.*"} / sordini_disk_size_bytes < 0.1
          or (
            sordini_disk_free_bytes{job=~"sordini.*"} / sordini_disk_size_bytes < 0.25
            and predict_linear(sordini_disk_free_bytes[60m], 6 * 3600) < 0
          )
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: >-
            {{ $labels.instance }} has {{ $value | humanizePercentage }} of its disk left.
          runbook: docs/operations/monitoring.md#sordinidiskfullsoon

      # The nodes decide what is soon, because that depends on each certificate's lifetime.
      - alert: SordiniCertificateExpiresSoon
        expr: |
          max by (job) (sordini_health_finding{job=~"sordini.*", code="certificates-expiring"}) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: A certificate of cluster {{ $labels.job }} expires soon or has expired.
          runbook: docs/operations/monitoring.md#sordinicertificateexpiressoon

      - alert: SordiniEventLoopSaturated
        expr: rate(nodejs_eventloop_utilization_seconds_total{job=~"sordini.*"}[5m]) > 0.8
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: >-
            The event loop of {{ $labels.instance }} is {{ $value | humanizePercentage }} busy.
          runbook: docs/operations/monitoring.md#sordinieventloopsaturated

      - alert: SordiniEventLoopDelay
        expr: nodejs_eventloop_lag_p99_seconds{job=~"sordini.*"} > 0.1
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: >-
            {{ $labels.instance }} delays its work by {{ $value | humanizeDuration }}.
          runbook: docs/operations/monitoring.md#sordinieventloopdelay

  - name: sordini-consumers
    rules:
      # This compares offsets, because a stuck consumer may keep committing the same one.
      - alert: SordiniConsumerStuck
        expr: |
          count by (job, consumergroup, topic) (
            max without (instance) (
              last_over_time(sordini_consumergroup_lag_seconds{job=~"sordini.*"}[2m])
            ) > 0
            and
            max without (instance) (max_over_time(kafka_consumergroup_current_offset[5m]))
            == min without (instance) (min_over_time(kafka_consumergroup_current_offset[5m]))
          )
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: >-
            Group {{ $labels.consumergroup }} is stuck in {{ $value }} partitions of {{
            $labels.topic }}.
          runbook: docs/operations/monitoring.md#sordiniconsumerstuck

      # The group makes progress, but is over a minute behind and falls further back. Every term
      # reads a range, so that one failed scrape does not restart the wait.
      - alert: SordiniConsumerLagGrowing
        expr: |
          max by (job, consumergroup, topic) (
            deriv(kafka_consumergroup_lag_sum{job=~"sordini.*"}[5m])
          ) > 0
          and
          max by (job, consumergroup, topic) (delta(kafka_consumergroup_current_offset_sum[5m])) > 0
          and
          max by (job, consumergroup, topic) (
            last_over_time(sordini_consumergroup_lag_seconds[2m])
          ) > 60
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: >-
            Group {{ $labels.consumergroup }} reads {{ $labels.topic }} slower than it is written.
          runbook: docs/operations/monitoring.md#sordiniconsumerlaggrowing

  # Every term reads a range, so that one failed scrape does not restart the wait.
  - name: sordini-queues
    rules:
      # Route this to the teams that own the groups, queues and Streams apps.
      - alert: SordiniApplicationProblem
        expr: |
          max by (job, code, severity) (
            last_over_time(
              sordini_health_finding{job=~"sordini.*", scope="application", severity!="info"}[2m]
            )
          ) > 0
        for: 5m
        annotations:
          summary: A group, a queue or a Streams app of {{ $labels.job }} reports {{ $labels.code }}.
          runbook: docs/operations/monitoring.md#sordiniapplicationproblem

      - alert: SordiniQueueWithoutWorkers
        expr: |
          max by (job, queue) (
            last_over_time(sordini_queue_oldest_job_age_seconds{job=~"sordini.*"}[2m])
            unless on (job, queue, topic) last_over_time(sordini_queue_paused[2m]) == 1
          ) > 300
          and max by (job, queue) (max_over_time(sordini_queue_workers[2m])) == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Queue {{ $labels.queue }} has old jobs and no worker.
          runbook: docs/operations/monitoring.md#sordiniqueuewithoutworkers

      # A healthy queue may always have dead letters in flight, but then its dead jobs increase.
      - alert: SordiniDeadLettersBlocked
        expr: |
          max by (job, queue, topic) (
            min_over_time(sordini_queue_dead_lettering_jobs{job=~"sordini.*"}[2m])
          ) > 0
          and max by (job, queue, topic) (changes(sordini_queue_dead_jobs[2m])) == 0
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: Queue {{ $labels.queue }} cannot write {{ $value }} dead letters.
          runbook: docs/operations/monitoring.md#sordinideadlettersblocked

      - alert: SordiniJobsExpired
        expr: |
          max by (job, queue, topic) (delta(sordini_queue_expired_jobs{job=~"sordini.*"}[60m])) > 0
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: Queue {{ $labels.queue }} has lost unfinished jobs of {{ $labels.topic }}.
          runbook: docs/operations/monitoring.md#sordinijobsexpired

      # SordiniUnhealthy warns of these two problems much earlier.
      - alert: SordiniUploadsStalled
        expr: |
          max by (job, instance) (sordini_upload_lag_seconds{job=~"sordini.*"}) > 3600
          and max by (job, instance) (deriv(sordini_upload_lag_bytes[15m])) >= 0
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: The uploads of {{ $labels.instance }} are an hour behind and not catching up.
          runbook: docs/operations/monitoring.md#sordiniuploadsstalled

      - alert: SordiniBackupMissing
        expr: |
          max by (job) (
            max_over_time(sordini_health_finding{job=~"sordini.*", code="backup-overdue"}[10m])
          ) > 0
        for: 240m
        labels: { severity: critical }
        annotations:
          summary: The backup of cluster {{ $labels.job }} has been overdue for four hours.
          runbook: docs/operations/monitoring.md#sordinibackupmissing

      # One error counts as recent for ten minutes, so only an app that stays down or keeps failing
      # fires. The maximum bridges the moments in which a restarted instance runs.
      - alert: SordiniAppFailing
        expr: |
          max by (job, streams_app) (
            max_over_time(sordini_streams_app_crashed{job=~"sordini.*"}[2m])
            + sordini_streams_app_recent_error{job=~"sordini.*"}
          ) > 0
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: Streams app {{ $labels.streams_app }} has crashed or keeps failing.
          runbook: docs/operations/monitoring.md#sordiniappfailing

      - alert: SordiniAppDroppingRecords
        expr: max by (job, streams_app) (sordini_streams_app_dropping{job=~"sordini.*"}) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: Streams app {{ $labels.streams_app }} has dropped late records.
          runbook: docs/operations/monitoring.md#sordiniappdroppingrecords
