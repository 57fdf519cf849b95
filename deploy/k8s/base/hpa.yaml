# More nodes answer more lists and reports. They do not make the one owner faster.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: settled}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: settled}
  minReplicas: 3
  maxReplicas: 6
  metrics:
    - type: ContainerResource
      containerResource:
        name: cpu
        container: settled
        target: {type: Utilization, averageUtilization: 70}
    # How long a list takes with its time in the node's queue. alerts.yml records it, and prometheus-adapter serves it.
    - type: Pods
      pods:
        metric: {name: "settled:list_seconds"}
        target: {type: AverageValue, averageValue: 500m}
  behavior:
    # The pod that goes may be the owner.
    scaleDown:
      stabilizationWindowSeconds: 1800
      policies: [{type: Pods, value: 1, periodSeconds: 600}]
