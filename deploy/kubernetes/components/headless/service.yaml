# Resolves to the addresses of all ready pods.
apiVersion: v1
kind: Service
metadata:
  name: application
spec:
  clusterIP: None
  selector:
    app.kubernetes.io/name: application
  ports:
    - name: rpc
      port: 8080
      targetPort: rpc
