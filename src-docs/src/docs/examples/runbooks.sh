#!/bin/sh
# The commands of the runbooks, for a cluster in which worker-2 is the affected node. The tests run each part separately,
# except the parts that need systemd.
# shellcheck disable=SC2034
# tag::setup[]
PATH=$PATH:/opt/rpcnet/bin                                    # your copy of deploy/bin
export RPCNET_MANAGEMENT_URL=http://director-1:9090/actuator  # the node that the scripts query
# end::setup[]

# tag::down[]
cluster-health
health-check --url=http://worker-2:9090/actuator
# end::down[]

# tag::few[]
cluster-health --min-workers=3 --url=http://director-2:9090/actuator
# end::few[]

# tag::balancer[]
curl -sS -m 5 http://balancer:8405/metrics | grep '^haproxy_server_status.* 1$'
# end::balancer[]

# tag::slow[]
called-nodes
curl -sS -m 5 http://worker-2:9090/actuator/prometheus | grep -E '^(process_cpu_usage|system_cpu_usage|jvm_gc_pause_seconds_sum)'
# end::slow[]

# tag::relieve[]
drain --url=http://worker-2:9090/actuator
# end::relieve[]

# tag::resume[]
resume --url=http://worker-2:9090/actuator
# end::resume[]

# tag::throttled[]
grep -hs '^nr_' /sys/fs/cgroup/cpu.stat /sys/fs/cgroup/cpu/cpu.stat
# end::throttled[]

# tag::why[]
rpcnet why
# end::why[]

# tag::apart[]
cluster-health --url=http://director-1:9090/actuator
cluster-health --url=http://worker-2:9090/actuator
# end::apart[]

# tag::cut[]
for node in director-1 director-2 director-3; do
    curl -s "http://$node:9090/actuator/prometheus" | grep '^cluster_partitioned'
done
# end::cut[]

# tag::blocked[]
cluster-health --url=http://director-1:9090/actuator
cluster-health --url=http://director-2:9090/actuator
# end::blocked[]

# tag::region[]
cluster-health
curl -sS -m 5 http://director-1:9090/actuator/rpcnet/workers
# end::region[]

# tag::ready[]
health-check --endpoint=ready --url=http://worker-2:9090/actuator
# end::ready[]

# tag::disk[]
curl -sS -m 5 http://worker-2:9090/actuator/prometheus | grep '^disk_free_bytes'
# end::disk[]

# tag::certificates[]
curl -sS -m 5 http://worker-2:9090/actuator/rpcnet/certificates
# end::certificates[]

# tag::reload[]
curl -sS -m 5 -X POST http://worker-2:9090/actuator/rpcnet/reload
# end::reload[]

# tag::clocks[]
date -u +%FT%TZ
for node in director-1 worker-2; do
	curl -sS -m 5 http://$node:9090/actuator/rpcnet/snapshot | grep -o '"timestamp":"[^"]*"'
done
# end::clocks[]

# tag::names[]
getent hosts director-1 || cat /etc/resolv.conf
# end::names[]

# tag::stolen[]
openssl x509 -noout -serial -in /etc/rpcnet/certs/tls.crt
# end::stolen[]

# tag::revoke[]
echo serial=5F0C9D1A2B >> /etc/rpcnet/trust/revoked
# end::revoke[]

# tag::remove[]
drain --wait --url=http://worker-2:9090/actuator
# end::remove[]

# tag::size[]
recommend-size --cpus=2 --url=http://prometheus:9090
# end::size[]

# tag::backup[]
curl -sSf -m 5 -o members.json http://director-1:9090/actuator/rpcnet/snapshot
# end::backup[]
