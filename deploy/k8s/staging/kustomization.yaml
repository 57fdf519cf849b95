apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: settled-staging
resources: [../base]
images:
  - {name: settled, newName: registry.example/settled, newTag: 0.6.0}
patches:
  # A Vault of its own, so that staging cannot read the secrets of production.
  - patch: |
      apiVersion: v1
      kind: ConfigMap
      metadata: {name: settled}
      data:
        ENVIRONMENT: staging
        SETTLED_STORAGE_ENCRYPT_FOR: ""
        VAULT_ADDR: https://vault-staging.vault.svc:8200
  - target: {kind: HorizontalPodAutoscaler}
    patch: |
      - {op: replace, path: /spec/maxReplicas, value: 4}
