# Apply an overlay, not this folder: kubectl apply -k deploy/k8s/production (docs/operate/cluster.md).
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - namespace.yaml
  - rbac.yaml
  - configmap.yaml
  - secret.yaml
  - deployment.yaml
  - service.yaml
  - hpa.yaml
  - pdb.yaml
  - networkpolicy.yaml
patches:
  - path: vault-sidecar.yaml
configMapGenerator:
  - name: vault-agent
    files: [vault-agent.hcl]
