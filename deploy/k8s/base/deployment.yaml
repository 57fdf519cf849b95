apiVersion: apps/v1
kind: Deployment
metadata: {name: settled}
spec:
  replicas: 3
  minReadySeconds: 5
  strategy:
    rollingUpdate: {maxSurge: 1, maxUnavailable: 0}
  selector:
    matchLabels: {app.kubernetes.io/name: settled}
  template:
    metadata:
      labels: {app.kubernetes.io/name: settled}
    spec:
      serviceAccountName: settled
      # They would become variables that begin with SETTLED_.
      enableServiceLinks: false
      # For the hand-over, and for the requests that are open. Both usually take a second.
      terminationGracePeriodSeconds: 180
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          matchLabelKeys: [pod-template-hash]
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app.kubernetes.io/name: settled}
      containers:
        - name: settled
          image: settled
          envFrom:
            - configMapRef: {name: settled}
            - secretRef: {name: settled-references}
          env:
            - {name: POD_IP, valueFrom: {fieldRef: {fieldPath: status.podIP}}}
            - {name: SETTLED_CLUSTER_NAME, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
            - {name: SETTLED_CLUSTER_ADDRESS, value: "$(POD_IP):8087"}
            # The volume itself belongs to root.
            - {name: SETTLED_STORAGE_DATA_DIR, value: /var/lib/settled/node}
          ports:
            - {name: https, containerPort: 8086}
            - {name: grpc, containerPort: 50056}
            - {name: cluster, containerPort: 8087}
          startupProbe:
            httpGet: {path: /api/v1/health/live, port: https, scheme: HTTPS}
            periodSeconds: 2
            failureThreshold: 60
          livenessProbe:
            httpGet: {path: /api/v1/health/live, port: https, scheme: HTTPS}
            timeoutSeconds: 5
          readinessProbe:
            httpGet: {path: /api/v1/health/node, port: https, scheme: HTTPS}
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          lifecycle:
            # Until the service has stopped sending clients here.
            preStop: {exec: {command: [sleep, "5"]}}
          resources:
            requests: {cpu: 500m, memory: 1Gi}
            limits: {cpu: "2", memory: 1Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/settled}
            - {name: tmp, mountPath: /tmp}
            - {name: port-tls, mountPath: /run/settled/port-tls, readOnly: true}
            - {name: node-tls, mountPath: /run/settled/node-tls, readOnly: true}
            - {name: trust, mountPath: /run/settled/trust, readOnly: true}
      volumes:
        # For uploads while they are checked.
        - {name: data, emptyDir: {sizeLimit: 20Gi}}
        - {name: tmp, emptyDir: {}}
        - {name: port-tls, secret: {secretName: settled-port-tls, defaultMode: 0440}}
        - {name: node-tls, secret: {secretName: settled-node-tls, defaultMode: 0440}}
        - {name: trust, configMap: {name: settled-trust}}
