# The rules of ../../prometheus for the Prometheus operator. A test compares them.
# Alerts link to runbooks: set the URL of your copy of the guide, as alerts.yml shows.
apiVersion: monitoring.coreos.com/v1
kind: PrometheusRule
metadata:
  name: rpcnet
spec:
  groups:
    - name: rpcnet
      interval: 15s
      rules:
        - record: rpcnet:requests:rate1m
          expr: sum by (job, instance) (rate(rpc_requests_total{side="server"}[1m]))
        - record: rpcnet:latency_seconds:p99
          expr: histogram_quantile(0.99, sum by (job, le) (rate(rpc_latency_seconds_bucket{side="server"}[1m])))
        - record: rpcnet:errors:ratio1m
          expr: |
            (
              sum by (job) (rate(rpc_errors_total{side="server"}[1m]))
              or 0 * sum by (job) (rate(rpc_requests_total{side="server"}[1m]))
            )
            / sum by (job) (rate(rpc_requests_total{side="server"}[1m]))
        - record: rpcnet:healthy_workers:min
          expr: min by (job) (cluster_healthy_workers)
        - record: rpcnet:node_latency_seconds:p99
          expr: histogram_quantile(0.99, sum by (job, node, le) (rate(rpc_node_latency_seconds_bucket[1m])))
        - record: rpcnet:node_latency_seconds:mean
          expr: |
            sum by (job, node) (rate(rpc_node_latency_seconds_sum[1m]))
            / sum by (job, node) (rate(rpc_node_latency_seconds_count[1m]))
    - name: rpcnet-alerts
      interval: 30s
      rules:
        - alert: HighErrorRate
          expr: |
            sum by (job, instance) (rate(rpc_errors_total{side="server",
              type!~"cancelled|invalid_argument|not_found|too_many_requests|permission_denied|unauthenticated"}[5m]))
            / sum by (job, instance) (rate(rpc_requests_total{side="server"}[5m])) > 0.05
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "More than 5% of the calls to {{ $labels.instance }} fail"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls"
        - alert: CallsRefused
          expr: |
            sum by (job, instance) (rate(rpc_errors_total{side="server", type=~"permission_denied|unauthenticated"}[5m]))
            / sum by (job, instance) (rate(rpc_requests_total{side="server"}[5m])) > 0.5
          for: 5m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.instance }} rejects most calls as unauthenticated or unauthorized"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls"
        - alert: LowWorkerCount
          expr: |
            cluster_healthy_workers{job="rpcnet_directors"} < 3
            or (
              absent(cluster_healthy_workers{job="rpcnet_directors"})
              and on () (
                count_over_time(up{job="rpcnet_directors"}[1d])
                or (kube_deployment_spec_replicas{deployment="rpcnet-director"} > 0 and on (namespace) up{job=~"rpcnet_.*"})
              )
            )
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ with $labels.instance }}{{ . }} sees fewer than 3 healthy workers{{ else }}No director can be scraped{{ end }}"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#too-few-workers"
        - alert: ContractWithoutWorkers
          expr: |
            (max by (service) (cluster_contract_workers) or max_over_time(max by (service) (cluster_contract_workers)[1d:5m]))
            unless max by (service) (cluster_contract_workers) > 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "No worker serves {{ $labels.service }}"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#a-contract-has-no-workers"
        - alert: BalancerWithoutDirectors
          expr: |
            min by (job, instance) (haproxy_backend_active_servers{proxy="directors"}) == 0
            or up{job="balancer"} == 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.instance }} has no healthy director or cannot be scraped"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#the-balancer-has-no-directors"
        - alert: HighLatency
          expr: |
            histogram_quantile(0.99,
              sum by (job, instance, le) (rate(rpc_latency_seconds_bucket{side="server"}[5m]))) > 0.1
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "P99 latency of {{ $labels.instance }} is above 100 ms"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls"
        - alert: CalledNodeFails
          expr: |
            sum by (job, instance, node) (rate(rpc_node_failures_total[2m]))
            / sum by (job, instance, node) (rate(rpc_node_latency_seconds_count[2m])) > 0.05
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: "More than 5% of the calls from {{ $labels.instance }} to {{ $labels.node }} fail"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls"
        - alert: CalledNodeSlow
          expr: |
            histogram_quantile(0.99, sum by (job, node, le) (rate(rpc_node_latency_seconds_bucket[5m]))) > 1
            or
            (
              sum by (job, node) (rate(rpc_node_latency_seconds_count[5m]))
              - sum by (job, node) (rate(rpc_node_latency_seconds_bucket{le="1.0"}[5m]))
            )
            / sum by (job, node) (rate(rpc_node_latency_seconds_sum[5m])) > 0.5
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: "Calls from {{ $labels.job }} to {{ $labels.node }} take more than one second"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls"
        - alert: ClientCallsFail
          expr: |
            sum by (job, instance, service) (rate(rpc_errors_total{side=~"client|forward", type!~"cancelled|invalid_argument|not_found|too_many_requests"}[2m]))
            / sum by (job, instance, service) (rate(rpc_requests_total{side=~"client|forward"}[2m])) > 0.5
          for: 2m
          labels:
            severity: critical
          annotations:
            summary: "Most calls from {{ $labels.instance }} to {{ $labels.service }} fail"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls"
        - alert: WorkerUnreachable
          expr: |
            sum by (job, instance) (cluster_members{job="rpcnet_directors", role="worker", state="up"})
            - on (job, instance) cluster_healthy_workers > 0
            or (
              max by (job, instance) (
                max by (namespace) (min_over_time(cluster_healthy_workers{job=~"rpcnet_.*", job!="rpcnet_directors"}[1m]))
                - on (namespace) group_right ()
                max by (namespace, job, instance) (max_over_time(cluster_healthy_workers{job=~"rpcnet_.*"}[1m]))
              ) > 0
              and sum by (job, instance) (cluster_members{role=~"worker|peer", state="up"}) > on (job, instance) cluster_healthy_workers
            )
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.instance }} cannot reach {{ $value }} of the workers in its member list"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#calls-are-blocked-but-gossip-works"
        - alert: CallsLeaveRegion
          expr: max by (job) (rpc_overflow_contracts) > 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "Contracts failing over to another region because no local worker is available: {{ $value }}"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#calls-leave-the-region"
        - alert: NodeDrained
          expr: max by (job, instance) (rpc_node_draining) == 1
          for: 30m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.instance }} has been drained for more than 30 minutes"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#a-node-is-not-ready"
        - alert: NodeDown
          expr: up{job=~"rpcnet_.*"} == 0
          for: 1m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.instance }} cannot be scraped"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#a-node-is-down"
        - alert: CertificateExpires
          expr: |
            min by (instance, bundle) (
              (rpc_certificate_expiry_seconds > 0 and rpc_certificate_expiry_seconds < 30 * 24 * 3600)
              unless rpc_certificate_expiry_seconds >= rpc_certificate_lifetime_seconds / 5
            )
          for: 1h
          labels:
            severity: warning
          annotations:
            summary: "A certificate of bundle {{ $labels.bundle }} on {{ $labels.instance }} expires in {{ $value | humanizeDuration }}"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#a-certificate-expires"
        - alert: CertificateExpired
          expr: min by (instance, bundle) (rpc_certificate_expiry_seconds) <= 0
          for: 1m
          labels:
            severity: critical
          annotations:
            summary: "A certificate of bundle {{ $labels.bundle }} on {{ $labels.instance }} has expired, so other nodes reject it"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#a-certificate-expires"
        - alert: ClusterSplit
          expr: |
            sum by (namespace, job, instance) (cluster_members{job=~"rpcnet_.*", role!="client"})
            < on (namespace) group_left () count by (namespace) (up{job=~"rpcnet_.*"} == 1 unless on (job, instance)
              (rpc_connections{side="client"} unless on (job, instance) rpc_connections{side="server"})
              unless on (job, instance) (rpc_connections unless on (job, instance) cluster_members))
          for: 2m
          labels:
            severity: warning
          annotations:
            summary: "{{ $labels.instance }} sees only {{ $value }} cluster members, but more nodes are running"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#nodes-do-not-find-each-other"
        - alert: ClusterPartitioned
          expr: max by (job, instance) (cluster_partitioned) == 1
          for: 30s
          labels:
            severity: critical
          annotations:
            summary: "{{ $labels.instance }} does not see a majority of its cluster"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#the-cluster-is-cut-in-two"
        - alert: DiskAlmostFull
          expr: min by (instance, path) (disk_free_bytes{job=~"rpcnet_.*"} / disk_total_bytes) < 0.05
          for: 5m
          labels:
            severity: warning
          annotations:
            summary: "{{ $value | humanizePercentage }} of the disk with {{ $labels.path }} on {{ $labels.instance }} is free"
            runbook_url: "https://docs.example.com/rpcnet/runbooks.html#a-log-disk-is-full"
