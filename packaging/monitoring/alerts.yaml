# Example Prometheus alerting rules for the metrics of zlog -o prometheus. See docs/monitoring.md.
groups:
  - name: zlog
    rules:
      - alert: ZitiProblem
        # The status is left out of the alert's labels, so that a change from unknown to ongoing does not fire again.
        expr: |
          sum without (status, role) (
            zlog_findings{severity!="info", status=~"ongoing|unknown", role=~"root-cause|contributing"}
          ) > 0
        annotations:
          summary: "zlog found {{ $labels.id }}"
          description: "Run zlog on the logs for the evidence, or: zlog rules show {{ $labels.id }}"

      - alert: ZitiLogsNotAssessable
        expr: zlog_verdict{verdict="not-assessable"} == 1 or ignoring (verdict) zlog_source_errors > 0
        for: 30m
        labels:
          severity: warning
        annotations:
          summary: zlog cannot assess the logs
          description: The logs are missing, unreadable or inconclusive. Run zlog on them for the reason.

      - alert: ZitiNodeSilent
        # An idle node may log very little. Adjust the threshold, and keep it below the time range that zlog reads.
        expr: time() - zlog_node_last_log_timestamp_seconds > 45 * 60
        labels:
          severity: warning
        annotations:
          summary: "{{ $labels.node }} has not logged for 45 minutes"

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
        expr: absent(zlog_verdict)
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: Prometheus has no zlog metrics
