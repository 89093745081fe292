# Offers contracts over HTTP on port 8443 of the directors, with TLS. Before you apply it, name the issuer of your tokens:
#   kubectl -n rpcnet create configmap rpcnet-issuer \
#     --from-literal=SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_ISSUERURI=https://id.example.com/shop \
#     --from-literal=SPRING_SECURITY_OAUTH2_RESOURCESERVER_JWT_AUDIENCES=rpcnet
# To publish the port outside the cluster, list this component after 'outside'.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  # Directors verify the token and pass it on, so workers need the issuer as well
  - target:
      kind: Deployment
      name: rpcnet-(director|worker)
    patch: |
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: any
      spec:
        template:
          spec:
            containers:
              - name: node
                envFrom:
                  - configMapRef:
                      name: rpcnet-issuer
  - target:
      kind: Deployment
      name: rpcnet-director
    patch: |
      - op: add
        path: /spec/template/spec/containers/0/env/-
        value:
          name: SPRING_PROFILES_INCLUDE
          value: http
      - op: add
        path: /spec/template/spec/containers/0/ports/-
        value:
          name: https
          containerPort: 8443
  # The named target port excludes directors that do not have the port yet
  - target:
      kind: Service
      name: rpcnet-(director|outside)
    patch: |
      - op: add
        path: /spec/ports/-
        value:
          name: https
          port: 8443
          targetPort: https
  - target:
      kind: NetworkPolicy
      name: rpcnet-clients
    patch: |
      - op: add
        path: /spec/ingress/0/ports/-
        value:
          port: https
