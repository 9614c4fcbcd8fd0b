# Requires TLS between the nodes and of clients. It needs the Secret that make-secret writes, and Kubernetes 1.29 or newer.
# A cloud that runs must be stopped once for it; the manual's page kubernetes.md has the steps.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
configMapGenerator:
  - name: lazuli
    behavior: merge
    files:
      - tls.conf
      - copy-certificates
patches:
  - path: nodes.yaml
    target: {kind: StatefulSet, name: lazuli|lazuli-compute}
  # Instances and database servers listen on loopback now. So nodes need only these ports of each other: cluster, Raft, chunks,
  # instances, databases.
  - target: {kind: NetworkPolicy, name: lazuli}
    patch: |-
      - op: add
        path: /spec/ingress/0/ports
        value: [{port: 25520}, {port: 26000}, {port: 26050}, {port: 26051}, {port: 26052}]
