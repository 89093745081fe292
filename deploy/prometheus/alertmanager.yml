# Routes alerts to operators. Configure your own receivers: https://prometheus.io/docs/alerting/latest/configuration
route:
  receiver: operators
  # One notification for related alerts
  group_by: [alertname, job]
  group_wait: 30s
  group_interval: 5m
  repeat_interval: 4h
  routes:
    # One fault fires these alerts on its origin and on all its callers. They share one notification and one runbook
    - matchers: ['alertname =~ "CalledNodeFails|CalledNodeSlow|CallsRefused|ClientCallsFail|HighErrorRate|HighLatency"']
      group_by: [namespace]

receivers:
  - name: operators
    # webhook_configs:
    #   - url: https://chat.example.com/hooks/operators

inhibit_rules:
  # A node that is down explains high latency on the other nodes of its job
  - source_matchers: [alertname = NodeDown]
    target_matchers: [alertname = HighLatency]
    equal: [job]
