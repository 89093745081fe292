# Series that make each alert fire or be silent: promtool test rules alerts-test.yml
rule_files:
  - ../../../../../deploy/prometheus/alerts.yml

evaluation_interval: 30s

tests:
  - name: one call in ten fails, and no certificate or node does
    interval: 30s
    input_series:
      - series: 'rpc_requests_total{job="rpcnet_workers", instance="w1", side="server"}'
        values: '0+100x40'
      - series: 'rpc_requests_total{job="rpcnet_directors", instance="d1", side="client"}'
        values: '0+100x40'
      - series: 'rpc_errors_total{job="rpcnet_workers", instance="w1", side="server", type="internal"}'
        values: '0+10x40'
      - series: 'cluster_healthy_workers{job="rpcnet_directors", instance="d1"}'
        values: '3x40'
      - series: 'up{job="rpcnet_workers", instance="w1"}'
        values: '1x40'
      - series: 'rpc_certificate_expiry_seconds{instance="w1", bundle="node", chain="node"}'
        values: '2592000x40'
    alert_rule_test:
      - alertname: HighErrorRate
        eval_time: 8m
        exp_alerts:
          - exp_labels: { job: rpcnet_workers, instance: w1, severity: critical }
            exp_annotations:
              summary: "More than 5% of the calls to w1 fail"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls
      - alertname: LowWorkerCount
        eval_time: 8m
      - alertname: HighLatency
        eval_time: 8m
      - alertname: NodeDown
        eval_time: 8m
      - alertname: CertificateExpires
        eval_time: 8m

  - name: one error in twenty seconds is nothing under load
    interval: 30s
    input_series:
      - series: 'rpc_requests_total{job="rpcnet_workers", instance="w1", side="server"}'
        values: '0+30000x40'
      - series: 'rpc_errors_total{job="rpcnet_workers", instance="w1", side="server", type="internal"}'
        values: '0+3x40'
    alert_rule_test:
      - alertname: HighErrorRate
        eval_time: 15m

  - name: each director that sees too few workers is named
    interval: 30s
    input_series:
      - series: 'cluster_healthy_workers{job="rpcnet_directors", instance="d1"}'
        values: '2x40'
      - series: 'cluster_healthy_workers{job="rpcnet_directors", instance="d2"}'
        values: '3x40'
    alert_rule_test:
      - alertname: LowWorkerCount
        eval_time: 2m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, instance: d1, severity: critical }
            exp_annotations:
              summary: "d1 sees fewer than 3 healthy workers"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#too-few-workers

  - name: a contract has lost its workers, whether its series is zero or has disappeared
    interval: 30s
    input_series:
      - series: 'cluster_contract_workers{job="rpcnet_directors", instance="d1", service="shop.Stock"}'
        values: '3x12 stale'
      - series: 'cluster_contract_workers{job="rpcnet_directors", instance="d1", service="shop.Payouts"}'
        values: '1x12 0x240'
      - series: 'cluster_contract_workers{job="rpcnet_directors", instance="d1", service="shop.Orders"}'
        values: '2x12 stale'
      - series: 'cluster_contract_workers{job="rpcnet_directors", instance="d2", service="shop.Orders"}'
        values: '2x252'
    alert_rule_test:
      - alertname: ContractWithoutWorkers
        eval_time: 6m
      - alertname: ContractWithoutWorkers
        eval_time: 2h
        exp_alerts:
          - exp_labels: { service: shop.Stock, severity: critical }
            exp_annotations:
              summary: "No worker serves shop.Stock"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-contract-has-no-workers
          - exp_labels: { service: shop.Payouts, severity: critical }
            exp_annotations:
              summary: "No worker serves shop.Payouts"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-contract-has-no-workers

  - name: a healthy cluster without directors fires no alert, with a peer, a worker, a client and a server without gossip
    interval: 30s
    input_series:
      - series: 'up{job="rpcnet_service_orders", instance="o1"}'
        values: '1x240'
      - series: 'up{job="rpcnet_service_stock", instance="s1"}'
        values: '1x240'
      - series: 'up{job="rpcnet_service_web", instance="w1"}'
        values: '1x240'
      - series: 'up{job="rpcnet_service_prices", instance="p1"}'
        values: '1x240'
      - series: 'rpc_connections{job="rpcnet_service_orders", instance="o1", side="server"}'
        values: '1x240'
      - series: 'rpc_connections{job="rpcnet_service_stock", instance="s1", side="server"}'
        values: '1x240'
      - series: 'rpc_connections{job="rpcnet_service_prices", instance="p1", side="server"}'
        values: '1x240'
      - series: 'rpc_connections{job="rpcnet_service_orders", instance="o1", side="client"}'
        values: '1x240'
      - series: 'rpc_connections{job="rpcnet_service_web", instance="w1", side="client"}'
        values: '1x240'
      - series: 'cluster_members{job="rpcnet_service_orders", instance="o1", role="peer", state="up"}'
        values: '1x240'
      - series: 'cluster_members{job="rpcnet_service_orders", instance="o1", role="worker", state="up"}'
        values: '1x240'
      - series: 'cluster_members{job="rpcnet_service_orders", instance="o1", role="client", state="up"}'
        values: '1x240'
      - series: 'cluster_members{job="rpcnet_service_stock", instance="s1", role="peer", state="up"}'
        values: '1x240'
      - series: 'cluster_members{job="rpcnet_service_stock", instance="s1", role="worker", state="up"}'
        values: '1x240'
      - series: 'cluster_members{job="rpcnet_service_stock", instance="s1", role="client", state="up"}'
        values: '1x240'
      - series: 'cluster_members{job="rpcnet_service_web", instance="w1", role="peer", state="up"}'
        values: '1x240'
      - series: 'cluster_members{job="rpcnet_service_web", instance="w1", role="worker", state="up"}'
        values: '1x240'
      - series: 'cluster_members{job="rpcnet_service_web", instance="w1", role="client", state="up"}'
        values: '1x240'
      - series: 'cluster_healthy_workers{job="rpcnet_service_orders", instance="o1"}'
        values: '2x240'
      - series: 'cluster_healthy_workers{job="rpcnet_service_stock", instance="s1"}'
        values: '2x240'
      - series: 'cluster_healthy_workers{job="rpcnet_service_web", instance="w1"}'
        values: '2x240'
      - series: 'cluster_contract_workers{job="rpcnet_service_orders", instance="o1", service="shop.Stock"}'
        values: '1x240'
      - series: 'cluster_partitioned{job="rpcnet_service_orders", instance="o1"}'
        values: '0x240'
      - series: 'rpc_requests_total{job="rpcnet_service_orders", instance="o1", side="client"}'
        values: '0+100x240'
      - series: 'rpc_requests_total{job="rpcnet_service_stock", instance="s1", side="server"}'
        values: '0+100x240'
    promql_expr_test:
      - expr: count_over_time(ALERTS[2h])
        eval_time: 2h
        exp_samples: []

  - name: services without directors do not see each other, beside a server without gossip
    interval: 30s
    input_series:
      - series: 'up{job="rpcnet_service_orders", instance="o1"}'
        values: '1x40'
      - series: 'rpc_connections{job="rpcnet_service_orders", instance="o1", side="server"}'
        values: '1x40'
      - series: 'up{job="rpcnet_service_stock", instance="s1"}'
        values: '1x40'
      - series: 'rpc_connections{job="rpcnet_service_stock", instance="s1", side="server"}'
        values: '1x40'
      - series: 'up{job="rpcnet_service_prices", instance="p1"}'
        values: '1x40'
      - series: 'rpc_connections{job="rpcnet_service_prices", instance="p1", side="server"}'
        values: '1x40'
      - series: 'cluster_members{job="rpcnet_service_orders", instance="o1", role="peer", state="up"}'
        values: '1x40'
      - series: 'cluster_members{job="rpcnet_service_stock", instance="s1", role="peer", state="up"}'
        values: '2x40'
    alert_rule_test:
      - alertname: ClusterSplit
        eval_time: 3m
        exp_alerts:
          - exp_labels: { job: rpcnet_service_orders, instance: o1, severity: warning }
            exp_annotations:
              summary: "o1 sees only 1 cluster members, but more nodes are running"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#nodes-do-not-find-each-other

  - name: all directors have disappeared from service discovery
    interval: 30s
    input_series:
      - series: 'up{job="rpcnet_directors", instance="d1"}'
        values: '1x4 stale'
      - series: 'up{job="rpcnet_service_orders", instance="o1"}'
        values: '1x240'
      - series: 'cluster_healthy_workers{job="rpcnet_service_orders", instance="o1"}'
        values: '3x240'
    alert_rule_test:
      - alertname: LowWorkerCount
        eval_time: 2h
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, severity: critical }
            exp_annotations:
              summary: "No director can be scraped"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#too-few-workers

  - name: the Deployment of the directors has had no pods for more than a day, and is then scaled to zero
    interval: 1m
    input_series:
      - series: 'kube_deployment_spec_replicas{job="kube-state-metrics", namespace="shop", deployment="rpcnet-director"}'
        values: '2x10 0x10'
      - series: 'kube_deployment_spec_replicas{job="kube-state-metrics", namespace="unmonitored", deployment="rpcnet-director"}'
        values: '2x20'
      - series: 'up{job="rpcnet_workers", namespace="shop", instance="w1"}'
        values: '1x20'
    alert_rule_test:
      - alertname: LowWorkerCount
        eval_time: 5m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, severity: critical }
            exp_annotations:
              summary: "No director can be scraped"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#too-few-workers
      - alertname: LowWorkerCount
        eval_time: 15m

  - name: without directors, one peer cannot reach a worker, one reaches all, and one is cut off from the cluster
    interval: 30s
    input_series:
      - series: 'cluster_members{job="rpcnet_service_orders", instance="o1", role="peer", state="up"}'
        values: '4x20'
      - series: 'cluster_healthy_workers{job="rpcnet_service_orders", instance="o1"}'
        values: '3x4 2x15'
      - series: 'cluster_members{job="rpcnet_service_stock", instance="s1", role="peer", state="up"}'
        values: '4x20'
      - series: 'cluster_healthy_workers{job="rpcnet_service_stock", instance="s1"}'
        values: '3x20'
      - series: 'cluster_members{job="rpcnet_service_stock", instance="s2", role="peer", state="up"}'
        values: '1x20'
      - series: 'cluster_healthy_workers{job="rpcnet_service_stock", instance="s2"}'
        values: '1x20'
    alert_rule_test:
      - alertname: WorkerUnreachable
        eval_time: 6m
        exp_alerts:
          - exp_labels: { job: rpcnet_service_orders, instance: o1, severity: warning }
            exp_annotations:
              summary: "o1 cannot reach 1 of the workers in its member list"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#calls-are-blocked-but-gossip-works

  - name: a director cannot reach a peer that exports a contract
    interval: 30s
    input_series:
      - series: 'cluster_members{job="rpcnet_directors", instance="d1", role="peer", state="up"}'
        values: '3x20'
      - series: 'cluster_healthy_workers{job="rpcnet_directors", instance="d1"}'
        values: '2x20'
      - series: 'cluster_healthy_workers{job="rpcnet_service_stock", instance="s1"}'
        values: '3x20'
    alert_rule_test:
      - alertname: WorkerUnreachable
        eval_time: 6m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, instance: d1, severity: warning }
            exp_annotations:
              summary: "d1 cannot reach 1 of the workers in its member list"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#calls-are-blocked-but-gossip-works

  - name: no worker is unreachable while a service scales up, beside a peer without contracts and a director with attached workers
    interval: 30s
    input_series:
      - series: 'cluster_members{job="rpcnet_service_orders", instance="o1", role="peer", state="up"}'
        values: '3+1x20'
      - series: 'cluster_healthy_workers{job="rpcnet_service_orders", instance="o1"}'
        values: '2+1x20'
      - series: 'cluster_members{job="rpcnet_service_stock", instance="s1", role="peer", state="up"}'
        values: '4+1x20'
      - series: 'cluster_healthy_workers{job="rpcnet_service_stock", instance="s1"}'
        values: '3+1x20'
      - series: 'cluster_healthy_workers{job="rpcnet_directors", instance="d1"}'
        values: '100x20'
      - series: 'cluster_healthy_workers{job="rpcnet_service_stock", namespace="other-cluster", instance="s9"}'
        values: '100x20'
    promql_expr_test:
      - expr: count_over_time(ALERTS{alertstate="firing"}[10m])
        eval_time: 10m
        exp_samples: []

  - name: nobody says how many workers there are
    interval: 30s
    input_series:
      - series: 'up{job="rpcnet_directors", instance="d1"}'
        values: '0x40'
    alert_rule_test:
      - alertname: LowWorkerCount
        eval_time: 2m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, severity: critical }
            exp_annotations:
              summary: "No director can be scraped"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#too-few-workers
      - alertname: NodeDown
        eval_time: 2m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, instance: d1, severity: warning }
            exp_annotations:
              summary: "d1 cannot be scraped"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-node-is-down

  - name: one balancer has no director, one has, and one does not answer
    interval: 30s
    input_series:
      - series: 'haproxy_backend_active_servers{job="balancer", instance="b1", proxy="directors"}'
        values: '0x40'
      - series: 'haproxy_backend_active_servers{job="balancer", instance="b2", proxy="directors"}'
        values: '1x40'
      - series: 'up{job="balancer", instance="b2"}'
        values: '1x40'
      - series: 'up{job="balancer", instance="b3"}'
        values: '0x40'
    alert_rule_test:
      - alertname: BalancerWithoutDirectors
        eval_time: 2m
        exp_alerts:
          - exp_labels: { job: balancer, instance: b1, severity: critical }
            exp_annotations:
              summary: "b1 has no healthy director or cannot be scraped"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#the-balancer-has-no-directors
          - exp_labels: { job: balancer, instance: b3, severity: critical }
            exp_annotations:
              summary: "b3 has no healthy director or cannot be scraped"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#the-balancer-has-no-directors

  - name: two calls in a hundred take longer than 0.1 s, on one of two workers
    interval: 30s
    input_series:
      - series: 'rpc_latency_seconds_bucket{job="rpcnet_workers", instance="w1", side="server", le="0.1"}'
        values: '0+96x40'
      - series: 'rpc_latency_seconds_bucket{job="rpcnet_workers", instance="w1", side="server", le="0.5"}'
        values: '0+100x40'
      - series: 'rpc_latency_seconds_bucket{job="rpcnet_workers", instance="w1", side="server", le="+Inf"}'
        values: '0+100x40'
      - series: 'rpc_latency_seconds_bucket{job="rpcnet_workers", instance="w2", side="server", le="0.1"}'
        values: '0+100x40'
      - series: 'rpc_latency_seconds_bucket{job="rpcnet_workers", instance="w2", side="server", le="0.5"}'
        values: '0+100x40'
      - series: 'rpc_latency_seconds_bucket{job="rpcnet_workers", instance="w2", side="server", le="+Inf"}'
        values: '0+100x40'
    alert_rule_test:
      - alertname: HighLatency
        eval_time: 12m
        exp_alerts:
          - exp_labels: { job: rpcnet_workers, instance: w1, severity: warning }
            exp_annotations:
              summary: "P99 latency of w1 is above 100 ms"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls

  - name: what callers do wrong is no alert
    interval: 30s
    input_series:
      - series: 'rpc_requests_total{job="rpcnet_workers", instance="w1", side="server"}'
        values: '0+100x40'
      - series: 'rpc_errors_total{job="rpcnet_workers", instance="w1", side="server", type="not_found"}'
        values: '0+50x40'
      - series: 'rpc_errors_total{job="rpcnet_workers", instance="w1", side="server", type="permission_denied"}'
        values: '0+50x40'
    alert_rule_test:
      - alertname: HighErrorRate
        eval_time: 15m

  - name: a node that refuses most of its callers has a problem itself
    interval: 30s
    input_series:
      - series: 'rpc_requests_total{job="rpcnet_workers", instance="w1", side="server"}'
        values: '0+100x40'
      - series: 'rpc_errors_total{job="rpcnet_workers", instance="w1", side="server", type="unauthenticated"}'
        values: '0+90x40'
      - series: 'rpc_requests_total{job="rpcnet_workers", instance="w2", side="server"}'
        values: '0+100x40'
      - series: 'rpc_errors_total{job="rpcnet_workers", instance="w2", side="server", type="permission_denied"}'
        values: '0+10x40'
    alert_rule_test:
      - alertname: CallsRefused
        eval_time: 15m
        exp_alerts:
          - exp_labels: { job: rpcnet_workers, instance: w1, severity: critical }
            exp_annotations:
              summary: "w1 rejects most calls as unauthenticated or unauthorized"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls

  - name: a certificate of a year is to be renewed within a month
    interval: 1m
    input_series:
      - series: 'rpc_certificate_expiry_seconds{instance="w1", bundle="node", chain="node"}'
        values: '864000-60x120'
      - series: 'rpc_certificate_lifetime_seconds{instance="w1", bundle="node", chain="node"}'
        values: '31536000x120'
    alert_rule_test:
      - alertname: CertificateExpires
        eval_time: 90m
        exp_alerts:
          - exp_labels: { instance: w1, bundle: node, severity: warning }
            exp_annotations:
              summary: "A certificate of bundle node on w1 expires in 9d 22h 30m 0s"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-certificate-expires
      - alertname: CertificateExpired
        eval_time: 90m

  - name: a certificate of a day is to be renewed in its last fifth
    interval: 5m
    input_series:
      # One is renewed after two thirds of its life, the other is not
      - series: 'rpc_certificate_expiry_seconds{instance="w1", bundle="node", chain="node"}'
        values: '86400-300x191 86400-300x191'
      - series: 'rpc_certificate_expiry_seconds{instance="w2", bundle="node", chain="node"}'
        values: '86400-300x383'
      - series: 'rpc_certificate_lifetime_seconds{instance="w1", bundle="node", chain="node"}'
        values: '86400x383'
      - series: 'rpc_certificate_lifetime_seconds{instance="w2", bundle="node", chain="node"}'
        values: '86400x383'
    alert_rule_test:
      - alertname: CertificateExpires
        eval_time: 19h
      - alertname: CertificateExpires
        eval_time: 21h
        exp_alerts:
          - exp_labels: { instance: w2, bundle: node, severity: warning }
            exp_annotations:
              summary: "A certificate of bundle node on w2 expires in 3h 0m 0s"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-certificate-expires
      - alertname: CertificateExpires
        eval_time: 25h
      - alertname: CertificateExpired
        eval_time: 25h
        exp_alerts:
          - exp_labels: { instance: w2, bundle: node, severity: critical }
            exp_annotations:
              summary: "A certificate of bundle node on w2 has expired, so other nodes reject it"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-certificate-expires

  # Stopped for 1.2 s of every 1.35 s: 1,000 calls a cycle are answered within a millisecond, eight wait for the node
  - name: callers wait for a node that stands still, and its P99 does not show it
    interval: 30s
    input_series:
      - series: 'rpc_node_latency_seconds_bucket{job="rpcnet_directors", instance="d1", node="worker-3", le="0.001"}'
        values: '0+22222x40'
      - series: 'rpc_node_latency_seconds_bucket{job="rpcnet_directors", instance="d1", node="worker-3", le="1.0"}'
        values: '0+22222x40'
      - series: 'rpc_node_latency_seconds_bucket{job="rpcnet_directors", instance="d1", node="worker-3", le="2.0"}'
        values: '0+22400x40'
      - series: 'rpc_node_latency_seconds_bucket{job="rpcnet_directors", instance="d1", node="worker-3", le="+Inf"}'
        values: '0+22400x40'
      - series: 'rpc_node_latency_seconds_count{job="rpcnet_directors", instance="d1", node="worker-3"}'
        values: '0+22400x40'
      - series: 'rpc_node_latency_seconds_sum{job="rpcnet_directors", instance="d1", node="worker-3"}'
        values: '0+220x40'
      # Another answers as many, one in a thousand after a second and a half
      - series: 'rpc_node_latency_seconds_bucket{job="rpcnet_directors", instance="d1", node="worker-1", le="1.0"}'
        values: '0+22378x40'
      - series: 'rpc_node_latency_seconds_bucket{job="rpcnet_directors", instance="d1", node="worker-1", le="+Inf"}'
        values: '0+22400x40'
      - series: 'rpc_node_latency_seconds_count{job="rpcnet_directors", instance="d1", node="worker-1"}'
        values: '0+22400x40'
      - series: 'rpc_node_latency_seconds_sum{job="rpcnet_directors", instance="d1", node="worker-1"}'
        values: '0+145x40'
    alert_rule_test:
      - alertname: CalledNodeSlow
        eval_time: 8m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, node: worker-3, severity: warning }
            exp_annotations:
              summary: "Calls from rpcnet_directors to worker-3 take more than one second"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls

  - name: two calls in a hundred take more than one second
    interval: 30s
    input_series:
      - series: 'rpc_node_latency_seconds_bucket{job="rpcnet_directors", instance="d1", node="worker-3", le="1.0"}'
        values: '0+98x40'
      - series: 'rpc_node_latency_seconds_bucket{job="rpcnet_directors", instance="d1", node="worker-3", le="2.0"}'
        values: '0+100x40'
      - series: 'rpc_node_latency_seconds_bucket{job="rpcnet_directors", instance="d1", node="worker-3", le="+Inf"}'
        values: '0+100x40'
    alert_rule_test:
      - alertname: CalledNodeSlow
        eval_time: 8m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, node: worker-3, severity: warning }
            exp_annotations:
              summary: "Calls from rpcnet_directors to worker-3 take more than one second"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls

  - name: calls to one of two nodes fail, those to the other once
    interval: 15s
    input_series:
      - series: 'rpc_node_latency_seconds_count{job="rpcnet_directors", instance="d1", node="worker-1"}'
        values: '0x20 1x60'
      - series: 'rpc_node_failures_total{job="rpcnet_directors", instance="d1", node="worker-1"}'
        values: '0x20 1x60'
      - series: 'rpc_node_latency_seconds_count{job="rpcnet_directors", instance="d1", node="worker-2"}'
        values: '0+100x80'
      - series: 'rpc_node_failures_total{job="rpcnet_directors", instance="d1", node="worker-2"}'
        values: '0+10x80'
    alert_rule_test:
      - alertname: CalledNodeFails
        eval_time: 7m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, instance: d1, node: worker-2, severity: warning }
            exp_annotations:
              summary: "More than 5% of the calls from d1 to worker-2 fail"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls
      - alertname: CalledNodeFails
        eval_time: 7m30s
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, instance: d1, node: worker-2, severity: warning }
            exp_annotations:
              summary: "More than 5% of the calls from d1 to worker-2 fail"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls

  - name: all calls to one of two contracts fail, and no server counts an error
    interval: 15s
    input_series:
      - series: 'rpc_requests_total{job="rpcnet_directors", instance="d1", side="client", service="shop.Prices", status="OK"}'
        values: '0+9000x40'
      - series: 'rpc_requests_total{job="rpcnet_directors", instance="d1", side="client", service="shop.Stock", status="UNAVAILABLE"}'
        values: '0+100x40'
      - series: 'rpc_errors_total{job="rpcnet_directors", instance="d1", side="client", service="shop.Stock", type="unavailable"}'
        values: '0+100x40'
      - series: 'rpc_requests_total{job="rpcnet_directors", instance="d2", side="client", status="OK"}'
        values: '0+100x40'
      - series: 'rpc_requests_total{job="rpcnet_directors", instance="d2", side="client", status="NOT_FOUND"}'
        values: '0+2000x40'
      - series: 'rpc_errors_total{job="rpcnet_directors", instance="d2", side="client", type="not_found"}'
        values: '0+2000x40'
      - series: 'cluster_members{job="rpcnet_directors", instance="d1", role="worker", state="up"}'
        values: '3x40'
      - series: 'cluster_members{job="rpcnet_directors", instance="d2", role="worker", state="up"}'
        values: '3x40'
      - series: 'cluster_healthy_workers{job="rpcnet_directors", instance="d1"}'
        values: '0x40'
      - series: 'cluster_healthy_workers{job="rpcnet_directors", instance="d2"}'
        values: '3x40'
    alert_rule_test:
      - alertname: ClientCallsFail
        eval_time: 5m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, instance: d1, service: shop.Stock, severity: critical }
            exp_annotations:
              summary: "Most calls from d1 to shop.Stock fail"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-worker-refuses-calls
      - alertname: HighErrorRate
        eval_time: 5m
      - alertname: WorkerUnreachable
        eval_time: 2m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, instance: d1, severity: warning }
            exp_annotations:
              summary: "d1 cannot reach 3 of the workers in its member list"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#calls-are-blocked-but-gossip-works

  - name: one of two contracts has no worker in the region for a while
    interval: 30s
    input_series:
      - series: 'rpc_overflow_contracts{job="rpcnet_directors", instance="d1"}'
        values: '0x4 1x10 0x10'
      - series: 'rpc_overflow_contracts{job="rpcnet_directors", instance="d2"}'
        values: '0x4 1x10 0x10'
    alert_rule_test:
      - alertname: CallsLeaveRegion
        eval_time: 2m
      - alertname: CallsLeaveRegion
        eval_time: 5m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, severity: warning }
            exp_annotations:
              summary: "Contracts failing over to another region because no local worker is available: 1"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#calls-leave-the-region
      - alertname: CallsLeaveRegion
        eval_time: 10m

  - name: two nodes do not see the third, which runs
    interval: 30s
    input_series:
      - series: 'up{job="rpcnet_directors", instance="d1"}'
        values: '1x40'
      - series: 'up{job="rpcnet_workers", instance="w1"}'
        values: '1x40'
      - series: 'up{job="rpcnet_workers", instance="w2"}'
        values: '1x40'
      - series: 'cluster_members{job="rpcnet_directors", instance="d1", role="director", state="up"}'
        values: '1x40'
      - series: 'cluster_members{job="rpcnet_directors", instance="d1", role="worker", state="up"}'
        values: '1x40'
      - series: 'cluster_members{job="rpcnet_directors", instance="d1", role="client", state="up"}'
        values: '5x40'
      - series: 'cluster_members{job="rpcnet_workers", instance="w1", role="worker", state="up"}'
        values: '3x40'
    alert_rule_test:
      - alertname: ClusterSplit
        eval_time: 3m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, instance: d1, severity: warning }
            exp_annotations:
              summary: "d1 sees only 2 cluster members, but more nodes are running"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#nodes-do-not-find-each-other

  - name: of two clusters in different namespaces, only one is split
    interval: 30s
    input_series:
      - series: 'up{namespace="prod", job="rpcnet_workers", instance="p1"}'
        values: '1x40'
      - series: 'up{namespace="staging", job="rpcnet_workers", instance="s1"}'
        values: '1x40'
      - series: 'up{namespace="staging", job="rpcnet_workers", instance="s2"}'
        values: '1x40'
      - series: 'cluster_members{namespace="prod", job="rpcnet_workers", instance="p1", role="worker", state="up"}'
        values: '1x40'
      - series: 'cluster_members{namespace="staging", job="rpcnet_workers", instance="s1", role="worker", state="up"}'
        values: '2x40'
      - series: 'cluster_members{namespace="staging", job="rpcnet_workers", instance="s2", role="worker", state="up"}'
        values: '1x40'
    alert_rule_test:
      - alertname: ClusterSplit
        eval_time: 3m
        exp_alerts:
          - exp_labels: { namespace: staging, job: rpcnet_workers, instance: s2, severity: warning }
            exp_annotations:
              summary: "s2 sees only 1 cluster members, but more nodes are running"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#nodes-do-not-find-each-other

  - name: a director is cut off from the two others
    interval: 30s
    input_series:
      - series: 'cluster_partitioned{job="rpcnet_directors", instance="d1"}'
        values: '0x40'
      - series: 'cluster_partitioned{job="rpcnet_directors", instance="d3"}'
        values: '0x3 1x10 0x20'
    alert_rule_test:
      - alertname: ClusterPartitioned
        eval_time: 2m
      - alertname: ClusterPartitioned
        eval_time: 4m
        exp_alerts:
          - exp_labels: { job: rpcnet_directors, instance: d3, severity: critical }
            exp_annotations:
              summary: "d3 does not see a majority of its cluster"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#the-cluster-is-cut-in-two
      - alertname: ClusterPartitioned
        eval_time: 10m

  - name: one node that was killed is no split
    interval: 30s
    input_series:
      - series: 'up{job="rpcnet_directors", instance="d1"}'
        values: '1x40'
      - series: 'up{job="rpcnet_workers", instance="w1"}'
        values: '0x40'
      - series: 'cluster_members{job="rpcnet_directors", instance="d1", role="director", state="up"}'
        values: '1x40'
    alert_rule_test:
      - alertname: ClusterSplit
        eval_time: 10m

  - name: a scraped node that only makes calls is no split
    interval: 30s
    input_series:
      - series: 'up{job="rpcnet_service_greeter", instance="g1"}'
        values: '1x40'
      - series: 'up{job="rpcnet_service_caller", instance="c1"}'
        values: '1x40'
      - series: 'rpc_connections{job="rpcnet_service_caller", instance="c1", side="client"}'
        values: '1x40'
      - series: 'cluster_members{job="rpcnet_service_greeter", instance="g1", role="worker", state="up"}'
        values: '1x40'
      - series: 'cluster_members{job="rpcnet_service_greeter", instance="g1", role="client", state="up"}'
        values: '1x40'
    alert_rule_test:
      - alertname: ClusterSplit
        eval_time: 10m

  - name: a disk has little space left
    interval: 30s
    input_series:
      - series: 'disk_free_bytes{job="rpcnet_workers", instance="w1", path="/var/log/shop"}'
        values: '4x40'
      - series: 'disk_total_bytes{job="rpcnet_workers", instance="w1", path="/var/log/shop"}'
        values: '100x40'
      - series: 'disk_free_bytes{job="rpcnet_workers", instance="w2", path="/var/log/shop"}'
        values: '6x40'
      - series: 'disk_total_bytes{job="rpcnet_workers", instance="w2", path="/var/log/shop"}'
        values: '100x40'
    alert_rule_test:
      - alertname: DiskAlmostFull
        eval_time: 6m
        exp_alerts:
          - exp_labels: { instance: w1, path: /var/log/shop, severity: warning }
            exp_annotations:
              summary: "4% of the disk with /var/log/shop on w1 is free"
              runbook_url: https://docs.example.com/rpcnet/runbooks.html#a-log-disk-is-full
