# A patch for both StatefulSets.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lazuli
spec:
  template:
    metadata:
      annotations: {kubectl.kubernetes.io/default-container: node}
    spec:
      initContainers:
        # All pods of a set mount the same Secret, and a subPath would never be refreshed. So only this container has it.
        # The node and its roles see the key of their own pod alone.
        - name: certificates
          image: lazuli
          restartPolicy: Always
          command: [tini, -e, "143", --, sh, /etc/lazuli/copy-certificates, /run/all, /run/tls]
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
          # The node starts after this.
          startupProbe:
            exec: {command: [test, -e, /run/tls/node.pem]}
            periodSeconds: 1
            failureThreshold: 300
          resources:
            requests: {cpu: 5m, memory: 16Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: configuration, mountPath: /etc/lazuli}
            - {name: all-certificates, mountPath: /run/all, readOnly: true}
            - {name: certificates, mountPath: /run/tls}
      containers:
        - name: node
          env:
            # For the command line in the pod, which `lazuli node rollout` asks.
            - name: LAZULI_CA
              value: /run/tls/ca.pem
          volumeMounts:
            - {name: certificates, mountPath: /run/tls, readOnly: true}
      volumes:
        - name: all-certificates
          secret: {secretName: lazuli-tls}
        - name: certificates
          emptyDir: {medium: Memory, sizeLimit: 4Mi}
