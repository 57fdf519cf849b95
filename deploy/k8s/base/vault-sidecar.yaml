# Vault's agent starts before settled and stops after it (Kubernetes 1.29 or later).
apiVersion: apps/v1
kind: Deployment
metadata: {name: settled}
spec:
  template:
    spec:
      initContainers:
        - name: vault-agent
          image: hashicorp/vault:1.18
          restartPolicy: Always
          command: [vault, agent, -config=/etc/vault-agent/vault-agent.hcl]
          envFrom:
            - configMapRef: {name: settled}
          startupProbe:
            exec: {command: [sh, -c, "cd /run/settled/vault && ls token database_url api_key approver_key secret_key"]}
            periodSeconds: 1
            failureThreshold: 120
          resources:
            requests: {cpu: 20m, memory: 256Mi}
            limits: {cpu: 250m, memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: vault, mountPath: /run/settled/vault}
            - {name: vault-login, mountPath: /run/settled/login, readOnly: true}
            - {name: vault-agent, mountPath: /etc/vault-agent, readOnly: true}
            - {name: trust, mountPath: /run/settled/trust, readOnly: true}
      containers:
        - name: settled
          volumeMounts:
            - {name: vault, mountPath: /run/settled/vault, readOnly: true}
      volumes:
        - {name: vault, emptyDir: {medium: Memory, sizeLimit: 1Mi}}
        - {name: vault-agent, configMap: {name: vault-agent}}
        - name: vault-login
          projected:
            sources:
              - serviceAccountToken: {path: token, audience: vault, expirationSeconds: 3600}
