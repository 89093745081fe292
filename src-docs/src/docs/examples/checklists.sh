#!/bin/sh
# The commands of the checklists. The tests run those that need neither Kubernetes nor OpenSearch.
# Set up your shell as for the runbooks, and replace the host names with your own. Run 'before' on one node of each kind, with
# its process id in PID, 'monitoring' on the Prometheus server, 'after' against a director, and 'figures' ten minutes later.
# tag::before[]
# The certificate is signed by your CA: prints OK
openssl verify -CAfile /etc/rpcnet/trust/ca.crt /etc/rpcnet/certs/tls.crt

# The process environment contains no secrets: prints nothing
tr '\0' '\n' < /proc/"$PID"/environ | grep -iE '^[^=]*(password|secret|token|credential)[^=]*=.'

# The probes work: prints "health: yes" and "ready: yes"
health-check --endpoint=health && health-check --endpoint=ready

# The node can drain and resume: prints DRAINED, then ACTIVE
drain --wait && resume

# The member list can be saved: prints its size in bytes
curl -sf "$RPCNET_MANAGEMENT_URL/rpcnet/snapshot" | wc -c
# end::before[]

# tag::monitoring[]
# Prometheus accepts the configuration: prints SUCCESS
promtool check config prometheus.yml

# Alerts link to your copy of the guide: prints nothing
grep docs.example.com alerts.yml

# Every node is scraped: prints nothing
promtool query instant http://prometheus:9090 'up{job=~"rpcnet_.*"} == 0'

# Alerts reach the person on call: the test alert arrives within a minute
amtool alert add Test severity=critical --alertmanager.url=http://alertmanager:9093
# end::monitoring[]

# tag::logs[]
# Each node's log is collected: prints a count above 0
curl -s 'http://opensearch:9200/rpcnet-*/_count?q=service.node.name:worker-1'
# end::logs[]

# tag::kubernetes[]
# Every container has a CPU request and a memory limit: prints no <none>
kubectl -n rpcnet get pods \
	-o 'custom-columns=POD:.metadata.name,CPU-REQUEST:.spec.containers[*].resources.requests.cpu,MEMORY-LIMIT:.spec.containers[*].resources.limits.memory'

# The autoscaler receives metrics: prints no <unknown>
kubectl -n rpcnet get hpa
# end::kubernetes[]

# tag::after[]
# All nodes are up and reachable: reports no problems
cluster-health --min-workers=3

# All nodes run the new version: prints the number of members per version, without the old version
curl -s "$RPCNET_MANAGEMENT_URL/rpcnet/cluster" | grep -o '"applicationVersion":"[^"]*"' | sort | uniq -c

# All workers are healthy: shows no failed calls, and no worker that is much slower than the others
called-nodes
# end::after[]

# tag::figures[]
# No alert is firing: prints nothing
promtool query instant http://prometheus:9090 'ALERTS{alertstate="firing"}'

# The logs contain no new errors: prints nothing
promtool query instant http://prometheus:9090 'increase(logback_events_total{level="error"}[10m]) > 0'

# Latency has not increased: prints each job's P99 latency in seconds
promtool query instant http://prometheus:9090 'rpcnet:latency_seconds:p99'
# end::figures[]
