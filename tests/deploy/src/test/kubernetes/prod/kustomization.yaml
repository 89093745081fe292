# The prod overlay with calls over HTTP, on a machine with two CPUs.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - ../../../../../../deploy/kubernetes/prod
components:
  - ../../../../../../deploy/kubernetes/components/http
patches:
  - target:
      kind: Deployment
    patch: |
      - op: replace
        path: /spec/template/spec/containers/0/resources/requests/cpu
        value: 100m
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: JAVA_TOOL_OPTIONS
          value: -XX:TieredStopAtLevel=1
  - target:
      kind: Deployment
      name: rpcnet-director
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: RPCNET_DIRECTOR_FORWARD
          value: text.WordCount,demo.Greeter
