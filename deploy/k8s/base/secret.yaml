# References only. The Vault sidecar writes these files into memory.
apiVersion: v1
kind: Secret
metadata: {name: settled-references}
stringData:
  DATABASE_URL: file:/run/settled/vault/database_url
  SETTLED_SECURITY_API_KEY: file:/run/settled/vault/api_key
  SETTLED_SECURITY_APPROVER_KEY: file:/run/settled/vault/approver_key
  SETTLED_SECURITY_SECRET_KEY: file:/run/settled/vault/secret_key
  # With it, settled reads the secrets of connectors ("vault:PATH#KEY") itself.
  SETTLED_VAULT_TOKEN: file:/run/settled/vault/token
