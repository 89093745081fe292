# Prometheus configuration for a cluster. Enter the management addresses of your nodes, or use service discovery instead.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - rules.yml
  - alerts.yml

alerting:
  alertmanagers:
    - static_configs:
        - targets: ['alertmanager:9093']

# If you run no directors, remove the jobs rpcnet_directors and balancer.
# tag::jobs[]
scrape_configs:
  - job_name: rpcnet_directors
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: ['director-1:9090', 'director-2:9090', 'director-3:9090']

  - job_name: rpcnet_workers
    metrics_path: /actuator/prometheus
    static_configs:
      - targets: ['worker-1:9090', 'worker-2:9090', 'worker-3:9090']
# end::jobs[]

  # HAProxy in front of the directors. Remove this if you have none
  - job_name: balancer
    static_configs:
      - targets: ['balancer:8405']
