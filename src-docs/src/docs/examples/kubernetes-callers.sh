#!/bin/sh
# Makes the RPC port trust external callers on Kubernetes. The tests run it on a real cluster.
# tag::trust[]
ca() { kubectl -n rpcnet get secret "$1" -o 'jsonpath={.data.ca\.crt}' | base64 -d; }
ca rpcnet-ca >ca.crt # with prod, use the ca.crt of rpcnet-trust instead
ca rpcnet-callers | cat ca.crt - >both.crt
kubectl -n rpcnet create configmap rpcnet-callers --from-file=ca.crt=both.crt
# end::trust[]
