# Prerequisites: the namespace, an Issuer named rpcnet-ca in it, and the CA certificates that nodes trust:
#   kubectl create namespace rpcnet
#   kubectl -n rpcnet create configmap rpcnet-trust --from-file=ca.crt
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: rpcnet
transformers:
  - ../names
resources:
  - ../base
  - autoscaler.yaml
  - ../monitoring
# Optional components:
# components:
#   - ../components/keda      # or adapter: also scale by request rate
#   - ../components/outside   # external callers
#   - ../components/callers   # a separate CA for external callers
#   - ../components/http      # calls over HTTP
#   - ../components/external-secrets # or secrets-store: certificates from a secret store, without cert-manager
images:
  - name: sample-director
    newName: registry.example.com/sample-director
    newTag: 0.1.0
  - name: sample-worker
    newName: registry.example.com/sample-worker
    newTag: 0.1.0
