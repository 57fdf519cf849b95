# For compose.yaml.
apiVersion: 1
providers:
  - {name: settled, type: file, options: {path: /etc/grafana/dashboards}}
