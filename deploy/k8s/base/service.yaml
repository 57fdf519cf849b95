apiVersion: v1
kind: Service
metadata: {name: settled}
spec:
  selector: {app.kubernetes.io/name: settled}
  ports:
    - {name: https, port: 8086, targetPort: https}
    - {name: grpc, port: 50056, targetPort: grpc}
