# Three servers on Kubernetes 1.28 or newer:
#   kubectl apply --filename examples/deploy/kubernetes.yaml
# Clients in the same namespace connect to quorate:2181.
apiVersion: v1
kind: Service
metadata:
  name: quorate
  labels: { app: quorate }
spec:
  selector: { app: quorate }
  ports:
    - { name: client, port: 2181 }
---
apiVersion: v1
kind: Service
metadata:
  name: quorate-servers
  labels: { app: quorate }
spec:
  clusterIP: None
  # The servers must find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: { app: quorate }
  ports:
    - { name: client, port: 2181 }
    - { name: peer, port: 2888 }
    - { name: election, port: 3888 }
---
# Without TLS between the servers, nobody else may reach their ports. The network plugin of the
# cluster must enforce policies.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: quorate
  labels: { app: quorate }
spec:
  podSelector:
    matchLabels: { app: quorate }
  policyTypes: [Ingress]
  ingress:
    # The pods of this namespace. Add a namespaceSelector for clients elsewhere. The kubelet's
    # probes need no rule.
    - ports: [{ port: 2181 }, { port: 8080 }]
      from:
        - podSelector: {}
    - ports: [{ port: 2888 }, { port: 3888 }]
      from:
        - podSelector:
            matchLabels: { app: quorate }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: quorate
  labels: { app: quorate }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: quorate }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: quorate
  labels: { app: quorate }
spec:
  serviceName: quorate-servers
  replicas: 3
  # The pods are quorate-1, quorate-2 and quorate-3, and ZOO_MY_ID is the same number.
  ordinals: { start: 1 }
  # A new ensemble begins when all of its servers are there, so none may wait for another.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: quorate }
  template:
    metadata:
      labels: { app: quorate }
    spec:
      # This includes the wait of the preStop hook, so it must be longer.
      terminationGracePeriodSeconds: 90
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: quorate }
      containers:
        - name: quorate
          image: quorate
          imagePullPolicy: IfNotPresent
          env:
            - name: ZOO_MY_ID
              valueFrom:
                fieldRef: { fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']" }
            - name: ZOO_SERVERS
              value: >-
                server.1=quorate-1.quorate-servers:2888:3888;2181
                server.2=quorate-2.quorate-servers:2888:3888;2181
                server.3=quorate-3.quorate-servers:2888:3888;2181
            # A new pod has no DNS name for a few seconds, so it must not bind by name.
            - name: ZOO_CFG_EXTRA
              value: quorumListenOnAllIPs=true quorate.insecurePeers=true
          ports:
            - { name: client, containerPort: 2181 }
            - { name: peer, containerPort: 2888 }
            - { name: election, containerPort: 3888 }
            - { name: admin, containerPort: 8080 }
          readinessProbe:
            httpGet: { path: /ready, port: admin }
            periodSeconds: 5
          livenessProbe:
            httpGet: { path: /health, port: admin }
            initialDelaySeconds: 10
          lifecycle:
            # Delays a stop until the other servers are a quorum without this one, by at most a
            # minute. The pod then stops anyway.
            preStop:
              exec:
                command: [quorate, may-stop, "8080", --wait, "60"]
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /data }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
