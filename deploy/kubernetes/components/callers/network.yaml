# Any client may connect to the RPC port of the pods that trust external callers.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: rpcnet-callers
spec:
  podSelector:
    matchLabels:
      rpcnet.io/callers: external
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: rpc
