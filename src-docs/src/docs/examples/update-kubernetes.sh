#!/bin/sh
# Shown in rolling-updates.adoc. The tests run each part separately, on a real cluster.
set -e
# tag::pause[]
kubectl -n rpcnet set image deployment/rpcnet-worker node=registry.example.com/orders:1.5.0
while kubectl -n rpcnet rollout status --watch=false deployment/rpcnet-worker | grep 'to be observed'; do sleep 1; done
kubectl -n rpcnet rollout pause deployment/rpcnet-worker
# end::pause[]
pod="$1"
# tag::look[]
kubectl -n rpcnet get pods -l app.kubernetes.io/name=rpcnet-worker # the new pod has the lowest age
kubectl -n rpcnet wait --for=condition=Ready --timeout=3m pod "$pod"
kubectl -n rpcnet exec "$pod" -- curl -s localhost:9090/actuator/prometheus | grep -E '^rpc_(requests|errors)_total'
kubectl -n rpcnet logs "$pod"
# end::look[]
# tag::continue[]
kubectl -n rpcnet rollout resume deployment/rpcnet-worker
kubectl -n rpcnet rollout status deployment/rpcnet-worker
# end::continue[]
# tag::back[]
kubectl -n rpcnet set image deployment/rpcnet-worker node=registry.example.com/orders:1.4.0
kubectl -n rpcnet rollout resume deployment/rpcnet-worker
# end::back[]
# tag::undo[]
kubectl -n rpcnet rollout undo deployment/rpcnet-worker
# end::undo[]
