apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: till
  namespace: rpcnet
spec:
  secretName: till
  dnsNames: [till]
  issuerRef:
    name: rpcnet-callers
