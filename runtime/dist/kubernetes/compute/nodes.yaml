apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: lazuli-compute
  labels: {app.kubernetes.io/name: lazuli-compute}
spec:
  serviceName: lazuli-compute
  replicas: 2
  podManagementPolicy: Parallel
  # `lazuli node rollout` replaces the pods of both sets, one at a time.
  updateStrategy: {type: OnDelete}
  selector:
    matchLabels: {app.kubernetes.io/name: lazuli-compute}
  template:
    metadata:
      labels: {app.kubernetes.io/name: lazuli-compute}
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
            matchLabels: {app.kubernetes.io/name: lazuli-compute}
      containers:
        - name: node
          image: lazuli
          args: [node, --config, /etc/lazuli/compute.conf]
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
              value: -Xmx512m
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
          # The roles of this pod and its node share this memory.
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
      volumes:
        - name: configuration
          configMap: {name: lazuli}
        - name: master-key
          # The mode is 0440.
          secret: {secretName: lazuli-master-key, optional: true, defaultMode: 288}
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 10Gi}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: lazuli-compute
spec:
  maxUnavailable: 1
  selector:
    matchLabels: {app.kubernetes.io/name: lazuli-compute}
---
# Gives each pod its DNS name, also while it starts and stops.
apiVersion: v1
kind: Service
metadata:
  name: lazuli-compute
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {app.kubernetes.io/name: lazuli-compute}
  ports:
    - {name: cluster, port: 25520}
