# Every node reports its whole cluster, so the rules merge the targets of a job. Use one job per
# cluster. Rules that name the job "starling" expect its targets to be nodes.
groups:
  - name: starling
    rules:
      - alert: StarlingLearnersDiverged
        expr: max by (job) (starling_learners_diverged) > 0
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: "{{ $value }} learners of {{ $labels.job }} have diverged: lower the learning rate (--lr)"
      - alert: StarlingNodeDown
        expr: min by (job, node, address) (starling_node_up) == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: "Starling's node {{ $labels.node }} ({{ $labels.address }}) does not answer"
      # A dead target exports nothing, not even starling_node_up.
      - alert: StarlingTargetDown
        expr: up{job="starling"} == 0 or absent(up{job="starling"})
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: 'Prometheus cannot scrape {{ or $labels.instance "any Starling node" }}'
      # The survivor of a lost majority answers scrapes, but has no cluster to report on.
      - alert: StarlingNodeOutsideCluster
        expr: up{job="starling"} == 1 unless on (job, instance) starling_node_up
        for: 2m
        labels:
          severity: critical
        annotations:
          summary: "{{ $labels.instance }} runs but is in no cluster: see its log"
      - alert: StarlingCertificateExpiring
        expr: starling_certificate_expiry_timestamp_seconds - time() < 30 * 86400
        labels:
          severity: warning
        annotations:
          summary: "The certificate chain of {{ $labels.instance }} expires within 30 days, or has expired"
