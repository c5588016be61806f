# Unit tests for promtool. MonitoringTest puts alerts.yml beside this file, and dashboard.yml, which
# records each query of the dashboard as panel<id>:<refId>.
rule_files: [alerts.yml, dashboard.yml]
evaluation_interval: 1m
tests:
  - name: the only scraped node dies
    interval: 1m
    input_series:
      - {series: 'up{job="starling",instance="a"}', values: 1 1 0 0 0}
      - {series: 'starling_node_up{job="starling",instance="a",node="a",address="a:1"}', values: 1 1 stale}
    promql_expr_test:
      - {expr: ALERTS, eval_time: 1m, exp_samples: []}
      - expr: count by (alertname, instance) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples: [{labels: '{alertname="StarlingTargetDown",instance="a"}', value: 1}]
  - name: service discovery finds no node
    interval: 1m
    input_series: []
    alert_rule_test:
      - alertname: StarlingTargetDown
        eval_time: 2m
        exp_alerts:
          - exp_labels: {job: starling, severity: critical}
            exp_annotations: {summary: Prometheus cannot scrape any Starling node}
  - name: a node without a cluster has a certificate that expires in 30 days and 1 minute
    interval: 1m
    input_series:
      - {series: 'up{job="starling",instance="a"}', values: 1+0x4}
      - {series: 'starling_certificate_expiry_timestamp_seconds{job="starling",instance="a"}', values: 2592060+0x4}
    promql_expr_test:
      - {expr: 'ALERTS{alertstate="firing"}', eval_time: 1m, exp_samples: []}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 3m
        exp_samples:
          - {labels: '{alertname="StarlingNodeOutsideCluster"}', value: 1}
          - {labels: '{alertname="StarlingCertificateExpiring"}', value: 1}
  - name: two scraped nodes report the same three nodes and the same run
    interval: 1m
    input_series:
      - {series: 'up{job="starling",instance="a"}', values: 1+0x4}
      - {series: 'up{job="starling",instance="b"}', values: 1+0x4}
      - {series: 'starling_node_up{job="starling",instance="a",node="a",address="a:1"}', values: 1+0x4}
      - {series: 'starling_node_up{job="starling",instance="a",node="b",address="b:1"}', values: 1+0x4}
      - {series: 'starling_node_up{job="starling",instance="a",node="c",address="c:1"}', values: 1 1 0 0 0}
      - {series: 'starling_node_up{job="starling",instance="b",node="a",address="a:1"}', values: 1+0x4}
      - {series: 'starling_node_up{job="starling",instance="b",node="b",address="b:1"}', values: 1+0x4}
      - {series: 'starling_node_up{job="starling",instance="b",node="c",address="c:1"}', values: 1 1 0 0 0}
      - {series: 'starling_learners_diverged{job="starling",instance="a"}', values: 5+0x4}
      - {series: 'starling_learners_diverged{job="starling",instance="b"}', values: 5+0x4}
    promql_expr_test:
      - {expr: sum(panel6:C), eval_time: 1m, exp_samples: [{labels: '{}', value: 3}]}
      - {expr: sum(panel6:C), eval_time: 4m, exp_samples: [{labels: '{}', value: 2}]}
      - {expr: sum(panel6:B), eval_time: 4m, exp_samples: [{labels: '{}', value: 5}]}
      - expr: count by (alertname) (ALERTS{alertstate="firing"})
        eval_time: 4m
        exp_samples:
          - {labels: '{alertname="StarlingNodeDown"}', value: 1}
          - {labels: '{alertname="StarlingLearnersDiverged"}', value: 1}
