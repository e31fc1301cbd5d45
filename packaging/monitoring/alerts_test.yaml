# Run with: promtool test rules alerts_test.yaml
rule_files: [alerts.yaml]
evaluation_interval: 5m
tests:
  - name: only an incident that lasts and is not provisional fires
    interval: 5m
    input_series:
      - {series: 'zlog_verdict{verdict="healthy"}', values: 1x6}
      - {series: 'zlog_incidents{id="disk-full",severity="critical",status="ongoing"}', values: 1x6}
      - {series: 'zlog_incidents{id="login-wrong-password",severity="error",status="provisional"}', values: 1x6}
      - {series: 'zlog_incidents{id="quorum-loss",severity="critical",status="ongoing"}', values: _ _ _ 1 1 stale}
    promql_expr_test:
      - expr: count by (alertname, id) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="ZitiProblem",id="disk-full"}', value: 1}

  - name: a file that stops changing is stale
    interval: 1m
    input_series:
      - {series: 'zlog_verdict{verdict="healthy"}', values: 1x20}
      - {series: 'node_textfile_mtime_seconds{file="/metrics/zlog.prom"}', values: 0x20}
      - {series: 'node_textfile_mtime_seconds{file="/metrics/zlog-fleet.prom"}', values: 0+60x20}
      - {series: 'node_textfile_mtime_seconds{file="/metrics/apt.prom"}', values: 0x20}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 15m, exp_samples: []}
      - expr: count by (alertname, file) (ALERTS)
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="ZlogMetricsStale",file="/metrics/zlog.prom"}', value: 1}

  - name: a stopped unit fires, and a restart does not
    interval: 5m
    input_series:
      - {series: 'zlog_verdict{verdict="healthy"}', values: 1x6}
      - {series: 'zlog_unit_active{unit="ziti-router"}', values: 0x6}
      - {series: 'zlog_unit_active{unit="ziti-controller"}', values: 1 1 1 0 0 1}
    promql_expr_test:
      - expr: count by (alertname, unit) (ALERTS{alertstate="firing"})
        eval_time: 20m
        exp_samples:
          - {labels: '{alertname="ZitiNodeDown",unit="ziti-router"}', value: 1}

  - name: quiet hours do not fire, but an empty day does
    interval: 5m
    input_series:
      - {series: 'zlog_verdict{verdict="healthy"}', values: 1x300}
      - {series: 'zlog_verdict_reason{cluster="a",reason="too-short"}', values: 1x300}
      - {series: 'zlog_verdict_reason{cluster="b",reason="empty-input"}', values: 1x300}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 12h
        exp_samples: []
      - expr: count by (alertname, cluster) (ALERTS{alertstate="firing"})
        eval_time: 25h
        exp_samples:
          - {labels: '{alertname="ZitiLogsEmpty",cluster="b"}', value: 1}

  - name: a busy node that falls silent keeps firing, and one that always pauses for four hours does not fire
    interval: 5m
    input_series:
      - {series: 'zlog_verdict{verdict="healthy"}', values: 1x384}
      - {series: 'zlog_nodes', values: 2x384}
      - {series: 'zlog_node_last_log_timestamp_seconds{node="busy"}', values: 0+300x312 93600x71}
      - {series: 'zlog_node_last_log_timestamp_seconds{node="idle"}', values: 0x47 14400x47 28800x47 43200x47 57600x47 72000x47 86400x47 100800x47}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 26h40m
        exp_samples: []
      - expr: count by (alertname, node) (ALERTS{alertstate="firing"})
        eval_time: 26h50m
        exp_samples:
          - {labels: '{alertname="ZitiNodeSilent",node="busy"}', value: 1}
      - expr: count by (alertname, node) (ALERTS{alertstate="firing"})
        eval_time: 31h50m
        exp_samples:
          - {labels: '{alertname="ZitiNodeSilent",node="busy"}', value: 1}

  - name: a node that drops out of the logs keeps firing
    interval: 5m
    input_series:
      - {series: 'zlog_verdict{verdict="healthy"}', values: 1x384}
      - {series: 'zlog_nodes', values: 1x324 0x59}
      - {series: 'zlog_node_last_log_timestamp_seconds{node="ctrl1"}', values: 0+300x312 93600x11 stale}
    promql_expr_test:
      - expr: count by (alertname, node) (ALERTS{alertstate="firing"})
        eval_time: 26h50m
        exp_samples:
          - {labels: '{alertname="ZitiNodeSilent",node="ctrl1"}', value: 1}
      - expr: count by (alertname, node) (ALERTS{alertstate="firing"})
        eval_time: 31h
        exp_samples:
          - {labels: '{alertname="ZitiNodeSilent",node="ctrl1"}', value: 1}

  - name: a renamed node does not fire
    interval: 5m
    input_series:
      - {series: 'zlog_verdict{verdict="healthy"}', values: 1x384}
      - {series: 'zlog_nodes', values: 1x384}
      - {series: 'zlog_node_last_log_timestamp_seconds{node="ctrl1"}', values: 0+300x312 stale}
      - {series: 'zlog_node_last_log_timestamp_seconds{node="host1"}', values: _x313 93900+300x71}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 31h
        exp_samples: []

  - name: a node that was silent from the start fires after a day
    interval: 5m
    input_series:
      - {series: 'zlog_verdict{verdict="healthy"}', values: 1x300}
      - {series: 'zlog_nodes', values: 1x300}
      - {series: 'zlog_node_last_log_timestamp_seconds{node="ctrl1"}', values: 0x300}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 23h
        exp_samples: []
      - expr: count by (alertname, node) (ALERTS{alertstate="firing"})
        eval_time: 25h
        exp_samples:
          - {labels: '{alertname="ZitiNodeSilent",node="ctrl1"}', value: 1}

  - name: logs that stop arriving in a store fire
    interval: 5m
    input_series:
      - {series: 'zlog_verdict{verdict="healthy"}', values: 1x10}
      - {series: 'zlog_verdict_reason{cluster="east",reason="unreadable"}', values: 1x10}
      - {series: 'zlog_source_errors{cluster="east"}', values: 1x10}
      - {series: 'zlog_cluster_silent{cluster="east"}', values: 1x10}
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 50m
        exp_samples:
          - {labels: '{alertname="ZitiLogsNotAssessable"}', value: 1}
          - {labels: '{alertname="ZitiClusterSilent"}', value: 1}

  - name: one host that disappears keeps firing
    interval: 5m
    input_series:
      - {series: 'zlog_verdict{verdict="healthy"}', values: 1x60}
      - {series: 'zlog_nodes{instance="a"}', values: 1x60}
      - {series: 'zlog_nodes{instance="b"}', values: 1 1 stale}
    promql_expr_test:
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 5h
        exp_samples:
          - {labels: '{alertname="ZlogMetricsMissing",instance="b"}', value: 1}

  - name: missing metrics fire
    promql_expr_test:
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 16m
        exp_samples:
          - {labels: '{alertname="ZlogMetricsMissing"}', value: 1}
