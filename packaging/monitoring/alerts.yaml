# Prometheus alerting rules for the metrics of zlog-metrics and zlog -o prometheus. See docs/monitoring.md.
groups:
  - name: zlog
    rules:
      - alert: ZitiProblem
        # A provisional incident is a failure at the very end of a log, which the next lines may show to be harmless.
        # The status is left out of the alert's labels, so that a change from unknown to ongoing does not fire again.
        expr: sum without (status) (zlog_incidents{status!="provisional"}) > 0
        for: 10m
        annotations:
          summary: "zlog found {{ $labels.id }}"
          description: "Run zlog on the logs for the evidence, or: zlog rules show {{ $labels.id }}"

      - alert: ZitiNodeDown
        expr: zlog_unit_active == 0
        for: 10m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.unit }} is not running on {{ $labels.instance }}"

      # Logs that are merely inconclusive, as those of a quiet hour are, do not count.
      - alert: ZitiLogsNotAssessable
        expr: |
          zlog_verdict_reason{reason=~"unreadable|no-records|poorly-parsed|incomplete"}
          or ignoring (reason) zlog_source_errors > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: zlog cannot assess the logs
          description: The logs are missing, unreadable or in an unknown format. Run zlog on them for the reason.

      # Input that is cut by time is empty in a quiet hour, but not for a whole day.
      - alert: ZitiLogsEmpty
        expr: zlog_verdict_reason{reason="empty-input"}
        for: 1d
        labels:
          severity: warning
        annotations:
          summary: zlog has received no log lines for a day
          description: Check the unit names, and that zlog is allowed to read the logs.

      # A node that has dropped out of the logs keeps its last timestamp. If the number of nodes has not dropped, the
      # node was only renamed.
      - record: zlog:node_silence:seconds
        expr: |
          time() - (
            zlog_node_last_log_timestamp_seconds
            or (
              last_over_time(zlog_node_last_log_timestamp_seconds[7d])
              and ignoring (node) zlog_nodes < max_over_time(zlog_nodes[7d])
            )
          )

      # The length of a pause, at the moment when it ends.
      - record: zlog:node_pause:seconds
        expr: zlog:node_silence:seconds offset 5m >= zlog:node_silence:seconds

      # A busy node logs every second and an idle one twice a day, so each is compared with its own longest pause.
      # Without a day of history, the limit is one day.
      - alert: ZitiNodeSilent
        expr: |
          zlog:node_silence:seconds > 45 * 60 and zlog:node_silence:seconds > (
            3 * max_over_time(zlog:node_pause:seconds[7d]) and zlog:node_silence:seconds offset 1d
            or zlog:node_silence:seconds * 0 + 24 * 3600
          )
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} has not logged for {{ $value | humanizeDuration }}"
          description: The process may be stopped or hung, or its logs may no longer arrive.

      - alert: ZitiClusterSilent
        expr: zlog_cluster_silent == 1
        labels:
          severity: warning
        annotations:
          summary: "Logs from {{ $labels.cluster }} have stopped arriving in the log store"

      - alert: ZlogMetricsStale
        expr: time() - node_textfile_mtime_seconds{file=~"(.*/)?zlog.*\\.prom"} > 15 * 60
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.file }} has not been updated for 15 minutes"
          description: The zlog metrics are out of date. Check the timer or process that writes them.

      - alert: ZlogMetricsMissing
        expr: last_over_time(zlog_nodes[7d]) unless zlog_nodes or absent(last_over_time(zlog_verdict[7d]))
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Prometheus has no zlog metrics{{ with $labels.instance }} from {{ . }}{{ end }}'
          description: The host may be down. Check it, node_exporter and the timer that writes the metrics.
