apiVersion: builtin
kind: ReplacementTransformer
metadata:
  name: rename
replacements:
  - source:
      kind: Deployment
      name: application
      fieldPath: metadata.labels.[app.kubernetes.io/name]
    targets:
      # In application-certificate, only the first word
      - select: { kind: Certificate, name: application }
        fieldPaths: [spec.secretName]
        options: { delimiter: "-", index: 0 }
      - select: { kind: Deployment, name: application }
        fieldPaths:
          - spec.template.spec.volumes.[name=certificate].secret.secretName
          - spec.template.spec.volumes.[name=trust].projected.sources.0.secret.name
        options: { delimiter: "-", index: 0 }
      - select: { kind: Certificate, name: application }
        fieldPaths: [spec.dnsNames.0, metadata.name]
      - select: { kind: Service, name: application }
        fieldPaths:
          - spec.selector.[app.kubernetes.io/name]
          - metadata.name
      - select: { kind: PodDisruptionBudget, name: application }
        fieldPaths:
          - spec.selector.matchLabels.[app.kubernetes.io/name]
          - metadata.name
      - select: { kind: Deployment, name: application }
        fieldPaths:
          - spec.selector.matchLabels.[app.kubernetes.io/name]
          - spec.template.metadata.labels.[app.kubernetes.io/name]
          - spec.template.spec.topologySpreadConstraints.0.labelSelector.matchLabels.[app.kubernetes.io/name]
          - spec.template.spec.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution.0.podAffinityTerm.labelSelector.matchLabels.[app.kubernetes.io/name]
          - metadata.name
