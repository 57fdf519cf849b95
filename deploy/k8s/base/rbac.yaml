# The pods have no right in Kubernetes: nodes find each other in PostgreSQL. The account is their name at Vault.
apiVersion: v1
kind: ServiceAccount
metadata: {name: settled}
automountServiceAccountToken: false
---
# People on call may look, and restart a pod. A shell or a changed deployment would give one person both keys.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: settled-on-call}
rules:
  - {apiGroups: [""], resources: [pods, pods/log, events, services], verbs: [get, list, watch]}
  - {apiGroups: [""], resources: [pods], verbs: [delete]}
  - {apiGroups: [apps], resources: [deployments, replicasets], verbs: [get, list, watch]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: settled-on-call}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: settled-on-call}
subjects:
  - {apiGroup: rbac.authorization.k8s.io, kind: Group, name: settled-on-call}
