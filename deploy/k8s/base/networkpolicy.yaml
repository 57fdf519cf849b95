# Label the namespaces of your ingress and of Prometheus with settled/client=true.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: settled}
spec:
  podSelector:
    matchLabels: {app.kubernetes.io/name: settled}
  policyTypes: [Ingress, Egress]
  ingress:
    - from: [{podSelector: {matchLabels: {app.kubernetes.io/name: settled}}}]
      ports: [{port: 8087}]
    - from: [{namespaceSelector: {matchLabels: {settled/client: "true"}}}]
      ports: [{port: 8086}, {port: 50056}]
  egress:
    - to: [{podSelector: {matchLabels: {app.kubernetes.io/name: settled}}}]
      ports: [{port: 8087}]
    - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: kube-system}}}]
      ports: [{port: 53, protocol: UDP}, {port: 53}]
    - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: postgres}}}]
      ports: [{port: 5432}]
    - to: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: vault}}}]
      ports: [{port: 8200}]
    # Banks, operators and the receivers of webhooks, over HTTPS and SFTP. Add a rule for a bank behind a VPN.
    - to:
        - ipBlock: {cidr: 0.0.0.0/0, except: [10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 169.254.0.0/16]}
      ports: [{port: 443}, {port: 22}]
