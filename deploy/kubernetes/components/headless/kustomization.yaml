# Turns off gossip in an application that derives from ../../node. Callers find its pods in DNS: dns:<name>:8080.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - service.yaml
patches:
  - target:
      kind: Deployment
      name: application
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: RPCNET_CLUSTER_ENABLED
          value: "false"
      # CoreDNS caches for 30 seconds. Keep an old pod until callers can resolve its replacement
      - op: add
        path: /spec/minReadySeconds
        value: 45
