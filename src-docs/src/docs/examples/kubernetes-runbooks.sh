#!/bin/sh
# The commands of the runbooks for Kubernetes. The tests run each part separately, on a real cluster.
# shellcheck disable=SC2034
pod="$1"
# tag::scripts[]
kubectl -n rpcnet exec deployment/rpcnet-director -- cluster-health # instead of querying director-1
kubectl -n rpcnet exec "$pod" -- health-check                       # instead of --url=http://worker-2:9090/actuator
kubectl -n rpcnet exec "$pod" -- curl -sS -m 5 localhost:9090/actuator/rpcnet/certificates
kubectl -n rpcnet exec "$pod" -- rpcnet why                         # needs components/check
# end::scripts[]

# tag::forward[]
kubectl -n rpcnet port-forward "$pod" 9090 &
health-check --wait --url=http://localhost:9090/actuator
# end::forward[]

# tag::log[]
kubectl -n rpcnet logs --tail=200 "$pod"
# end::log[]

# tag::kill[]
kubectl -n rpcnet delete pod "$pod" --grace-period=1
# end::kill[]

# tag::scale[]
kubectl -n rpcnet scale deployment/rpcnet-worker --replicas=5
# end::scale[]

# tag::stolen[]
revoke-on-kubernetes rpcnet-worker
# end::stolen[]
