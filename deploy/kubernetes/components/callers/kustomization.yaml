# A separate certificate authority (CA) for external callers, which the RPC port trusts but gossip does not. It applies to the
# directors of dev and prod, or to an application that derives from ../../node.
# New pods start once the rpcnet-callers ConfigMap exists, whose ca.crt contains the certificates of both CAs.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - authority.yaml
  - network.yaml
patches:
  - target:
      kind: Deployment
      name: application
    patch: |
      - op: test
        path: /spec/template/spec/containers/0/env/11/name
        value: RPCNET_SERVER_SSL_BUNDLE
      - op: replace
        path: /spec/template/spec/containers/0/env/11/value
        value: callers
  - target:
      kind: Deployment
      name: rpcnet-director
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: RPCNET_SERVER_SSL_BUNDLE, value: callers }
  - target:
      kind: Deployment
      name: application|rpcnet-director
    patch: |
      - op: add
        path: /spec/template/metadata/labels/rpcnet.io~1callers
        value: external
      # Gossip and outgoing calls trust only the cluster's CA
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: RPCNET_CLUSTER_SSL_BUNDLE, value: node }
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: RPCNET_CLIENT_SSL_BUNDLE, value: node }
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: SPRING_SSL_BUNDLE_PEM_CALLERS_KEYSTORE_CERTIFICATE, value: "file:/etc/rpcnet/certs/tls.crt" }
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: SPRING_SSL_BUNDLE_PEM_CALLERS_KEYSTORE_PRIVATEKEY, value: "file:/etc/rpcnet/certs/tls.key" }
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: SPRING_SSL_BUNDLE_PEM_CALLERS_TRUSTSTORE_CERTIFICATE, value: "file:/etc/rpcnet/callers/ca.crt" }
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value: { name: SPRING_SSL_BUNDLE_PEM_CALLERS_RELOADONUPDATE, value: "true" }
      - op: add
        path: /spec/template/spec/containers/0/volumeMounts/-
        value: { name: callers, mountPath: /etc/rpcnet/callers, readOnly: true }
      - op: add
        path: /spec/template/spec/volumes/-
        value: { name: callers, configMap: { name: rpcnet-callers } }
