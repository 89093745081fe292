# A certificate from the cluster's own CA, with which the tests call any pod, or join the cluster.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: caller
  namespace: rpcnet
spec:
  secretName: caller
  dnsNames: [caller]
  issuerRef:
    name: rpcnet-ca
