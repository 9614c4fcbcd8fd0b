# Gives each pod its DNS name, also while it starts and stops.
apiVersion: v1
kind: Service
metadata:
  name: lazuli-nodes
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: lazuli}
  ports:
    - {name: cluster, port: 25520}
---
# For clients: the nodes that are ready.
apiVersion: v1
kind: Service
metadata:
  name: lazuli
spec:
  selector: {app.kubernetes.io/name: lazuli}
  ports:
    - {name: blob, port: 10000}
    - {name: queue, port: 10001}
    - {name: table, port: 10002}
    - {name: workflow, port: 10003}
    - {name: database, port: 10032}
    - {name: database-read, port: 10033}
    - {name: admin, port: 10080}
    - {name: console, port: 10081}
    - {name: gateway, port: 10088}
    - {name: identity, port: 10090}
    - {name: webdav, port: 10091}
---
# Only nodes may reach the ports between nodes. Without the component "tls" these have no authentication.
# The first rule names no ports, so it also covers the database servers at 9500 to 9899.
# Add the ports that deployments publish to it and to the Service for clients.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: lazuli
spec:
  podSelector:
    matchExpressions: [{key: app.kubernetes.io/name, operator: In, values: [lazuli, lazuli-compute]}]
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchExpressions: [{key: app.kubernetes.io/name, operator: In, values: [lazuli, lazuli-compute]}]
    - ports: [{port: 10000}, {port: 10001}, {port: 10002}, {port: 10003}, {port: 10080}, {port: 10081}, {port: 10088}]
    - ports: [{port: 10032}, {port: 10033}, {port: 10090}, {port: 10091}]
