apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: rpcnet-callers-self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: rpcnet-callers
spec:
  isCA: true
  commonName: rpcnet-callers
  secretName: rpcnet-callers
  # The rpcnet-callers ConfigMap has a copy of this certificate, which a new key would invalidate
  duration: 87600h
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Never
  issuerRef:
    name: rpcnet-callers-self-signed
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: rpcnet-callers
spec:
  ca:
    secretName: rpcnet-callers
