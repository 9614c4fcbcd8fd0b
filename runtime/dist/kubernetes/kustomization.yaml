# kubectl apply -k kubernetes; the manual's page kubernetes.md has the steps around it.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - nodes.yaml
  - network.yaml
# compute runs roles in pods of their own. tls requires TLS, and comes last. Each also works alone.
# components: [compute, tls]
configMapGenerator:
  - name: lazuli
    files:
      - node.conf
images:
  # Name the image that you have built from the Containerfile.
  - name: lazuli
    newName: localhost/lazuli
    newTag: "0.1"
