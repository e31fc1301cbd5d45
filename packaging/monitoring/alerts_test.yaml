# Run with: promtool test rules alerts_test.yaml
rule_files: [alerts.yaml]
tests:
  - name: only a current root cause fires
    interval: 1m
    input_series:
      - {series: 'zlog_verdict{verdict="problem"}', values: 1x20}
      - {series: 'zlog_findings{id="disk-full",severity="critical",status="ongoing",role="root-cause"}', values: 1x20}
      - {series: 'zlog_findings{id="quorum-loss",severity="critical",status="over",role="root-cause"}', values: 1x20}
      - {series: 'zlog_findings{id="no-leader",severity="error",status="ongoing",role="consequence"}', values: 1x20}
    promql_expr_test:
      - expr: ALERTS
        eval_time: 20m
        exp_samples:
          - {labels: 'ALERTS{alertname="ZitiProblem",alertstate="firing",id="disk-full",severity="critical"}', value: 1}

  - name: a file that stops changing is stale
    interval: 1m
    input_series:
      - {series: 'zlog_verdict{verdict="healthy"}', values: 1x20}
      - {series: 'node_textfile_mtime_seconds{file="/metrics/zlog.prom"}', values: 0x20}
      - {series: 'node_textfile_mtime_seconds{file="/metrics/zlog-fleet.prom"}', values: 0+60x20}
      - {series: 'node_textfile_mtime_seconds{file="/metrics/apt.prom"}', values: 0x20}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 14m, exp_samples: []}
      - expr: count by (alertname, file) (ALERTS)
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="ZlogMetricsStale",file="/metrics/zlog.prom"}', value: 1}

  - name: logs that stop arriving fire
    interval: 1m
    input_series:
      - {series: 'zlog_verdict{cluster="east",verdict="not-assessable"}', values: 1x50}
      - {series: 'zlog_source_errors{cluster="east"}', values: 1x50}
      - {series: 'zlog_cluster_silent{cluster="east"}', values: 1x50}
      - {series: 'zlog_node_last_log_timestamp_seconds{cluster="east",node="ctrl1"}', values: 0x50}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="ZitiLogsNotAssessable"}', value: 1}
          - {labels: '{alertname="ZitiClusterSilent"}', value: 1}
          - {labels: '{alertname="ZitiNodeSilent"}', value: 1}

  - name: missing metrics fire
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="ZlogMetricsMissing"}', value: 1}
