apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lazuli
  labels: {app.kubernetes.io/name: lazuli}
spec:
  serviceName: lazuli-nodes
  replicas: 3
  # After a stop of all pods, none is ready before most of them run.
  podManagementPolicy: Parallel
  # Kubernetes cannot see whether replicas have caught up. `lazuli node rollout` replaces the pods.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app.kubernetes.io/name: lazuli}
  template:
    metadata:
      labels: {app.kubernetes.io/name: lazuli}
    spec:
      # A program may have a stop-timeout of 10 minutes. LAZULI_KILL_TIMEOUT tells the node of this limit.
      terminationGracePeriodSeconds: 800
      automountServiceAccountToken: false
      enableServiceLinks: false
      dnsConfig:
        # The names of nodes are complete, so the search domains are tried last.
        options: [{name: ndots, value: "2"}]
      securityContext:
        runAsNonRoot: true
        # PostgreSQL needs a user that the image has a name for.
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: DoNotSchedule
          nodeTaintsPolicy: Honor
          labelSelector:
            matchLabels: {app.kubernetes.io/name: lazuli}
      containers:
        - name: node
          image: lazuli
          env:
            - name: POD_NAME
              valueFrom: {fieldRef: {fieldPath: metadata.name}}
            - name: POD_NAMESPACE
              valueFrom: {fieldRef: {fieldPath: metadata.namespace}}
            - name: MACHINE_NAME
              valueFrom: {fieldRef: {fieldPath: spec.nodeName}}
            - name: LAZULI_KILL_TIMEOUT
              value: 800s
            - name: LAZULI_NODE_OPTS
              value: -Xmx1g
          envFrom:
            - secretRef: {name: lazuli}
          ports:
            - {name: blob, containerPort: 10000}
            - {name: queue, containerPort: 10001}
            - {name: table, containerPort: 10002}
            - {name: workflow, containerPort: 10003}
            - {name: database, containerPort: 10032}
            - {name: database-read, containerPort: 10033}
            - {name: admin, containerPort: 10080}
            - {name: console, containerPort: 10081}
            - {name: gateway, containerPort: 10088}
            - {name: identity, containerPort: 10090}
            - {name: webdav, containerPort: 10091}
            - {name: cluster, containerPort: 25520}
          # There is no liveness probe: a node that waits for the others must not be restarted.
          readinessProbe:
            httpGet: {path: /ready, port: admin}
            periodSeconds: 2
            timeoutSeconds: 2
          lifecycle:
            # Services go on sending new connections for a moment after a pod is deleted.
            preStop:
              exec: {command: [sleep, "5"]}
          # Without the component "compute", roles run in this container, too. Add what they and databases need.
          resources:
            requests: {cpu: 500m, memory: 2Gi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: data, mountPath: /var/lib/lazuli}
            - {name: configuration, mountPath: /etc/lazuli}
            - {name: master-key, mountPath: /etc/lazuli-master-key, readOnly: true}
            - {name: tmp, mountPath: /tmp}
            - {name: shared-memory, mountPath: /dev/shm}
      volumes:
        - name: configuration
          configMap: {name: lazuli}
        - name: master-key
          # The mode is 0440.
          secret: {secretName: lazuli-master-key, optional: true, defaultMode: 288}
        - name: tmp
          emptyDir: {}
        # Parallel queries of PostgreSQL need more than the usual 64 MiB. Only what is used counts as memory.
        - name: shared-memory
          emptyDir: {medium: Memory, sizeLimit: 1Gi}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lazuli
spec:
  # A ready pod may still lack data, so no eviction is safe. `lazuli node rollout --machine NAME` moves the pods.
  maxUnavailable: 0
  selector:
    matchLabels: {app.kubernetes.io/name: lazuli}
