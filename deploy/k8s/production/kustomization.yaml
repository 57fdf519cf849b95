apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: settled
resources: [../base]
images:
  - {name: settled, newName: registry.example/settled, newTag: 0.6.0}
patches:
  # Each node may become the owner, so each gets what an owner needs (docs/reference/performance.md).
  - target: {kind: Deployment}
    patch: |
      - {op: replace, path: /spec/template/spec/topologySpreadConstraints/0/whenUnsatisfiable, value: DoNotSchedule}
      - op: replace
        path: /spec/template/spec/containers/0/resources
        value: {requests: {cpu: "2", memory: 4Gi}, limits: {cpu: "4", memory: 4Gi}}
