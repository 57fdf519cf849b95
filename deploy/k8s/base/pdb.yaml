apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: settled}
spec:
  minAvailable: 2
  selector:
    matchLabels: {app.kubernetes.io/name: settled}
