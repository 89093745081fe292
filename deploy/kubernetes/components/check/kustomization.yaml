# Lets 'rpcnet check' in any pod of the cluster inspect an application that derives from ../../node.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: Deployment
      name: application
    patch: |
      # The certificate of each node has the name localhost. Do not give that name to external callers
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: RPCNET_SECURITY_IDENTITIES_LOCALHOST
          value: rpcnet:read
