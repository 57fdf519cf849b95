# For compose.yaml, where Prometheus shares the network of settled.
apiVersion: 1
datasources:
  - {name: Prometheus, type: prometheus, access: proxy, url: "http://settled:9090", isDefault: true}
