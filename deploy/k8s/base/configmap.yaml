# .env.example lists all variables. Connectors are records: add them with `settlectl connector add`.
apiVersion: v1
kind: ConfigMap
metadata: {name: settled}
data:
  ENVIRONMENT: production
  HTTP_PORT: "8086"
  GRPC_PORT: "50056"
  TRANSACTION_TIMEOUT_SECONDS: "300"
  SETTLED_SERVER_TLS_CERTIFICATE: /run/settled/port-tls/tls.crt
  SETTLED_SERVER_TLS_KEY: /run/settled/port-tls/tls.key
  SETTLED_CLUSTER_CERTIFICATE: /run/settled/node-tls/tls.crt
  SETTLED_CLUSTER_KEY: /run/settled/node-tls/tls.key
  SETTLED_CLUSTER_CA_FILE: /run/settled/node-tls/ca.crt
  # Raise it with each change of a setting for money, or the new pods do not become ready.
  SETTLED_CLUSTER_SETTINGS_REVISION: "1"
  SETTLED_STORAGE_ENCRYPT_FOR: /run/settled/trust/backup.pub
  PGSSLROOTCERT: /run/settled/trust/database.crt
  VAULT_ADDR: https://vault.vault.svc:8200
  VAULT_CACERT: /run/settled/trust/vault.crt
