# For compose.yaml. docs/operate/monitoring.md has the form for production.
global:
  scrape_interval: 15s
  external_labels: {settled_url: "http://127.0.0.1:8086"}
rule_files: [alerts.yml]
scrape_configs:
  - job_name: settled
    static_configs: [{targets: ["127.0.0.1:8086"]}]
