apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: checkout
  namespace: rpcnet
spec:
  secretName: checkout
  dnsNames: [checkout]
  issuerRef:
    name: rpcnet-callers
