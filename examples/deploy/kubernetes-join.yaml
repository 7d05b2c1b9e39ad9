# Three instances of your service, with the ensemble inside them: openCoordinator({ join }).
#   kubectl create secret generic shop-ensemble --from-literal=secret="$(openssl rand -hex 32)"
#   kubectl apply --filename examples/deploy/kubernetes-join.yaml
# Clients in the same namespace connect to shop:3000.
apiVersion: v1
kind: Service
metadata:
  name: shop
  labels: { app: shop }
spec:
  selector: { app: shop }
  ports:
    - { name: http, port: 3000 }
---
# The option `members` names this service.
apiVersion: v1
kind: Service
metadata:
  name: shop-peers
  labels: { app: shop }
spec:
  clusterIP: None
  # The instances must find each other before any of them is ready.
  publishNotReadyAddresses: true
  selector: { app: shop }
  ports:
    - { name: ensemble, port: 2888 }
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: shop
  labels: { app: shop }
spec:
  maxUnavailable: 1
  selector:
    matchLabels: { app: shop }
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: shop
  labels: { app: shop }
spec:
  serviceName: shop-peers
  replicas: 3
  # The first instance waits for the others, so none may wait for it to be ready.
  podManagementPolicy: Parallel
  selector:
    matchLabels: { app: shop }
  template:
    metadata:
      labels: { app: shop }
    spec:
      # This must cover your own shutdown, closeTimeoutMs and leaveTimeoutMs.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        fsGroup: 1000
        # Otherwise each start would open the private files of the volume to the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels: { app: shop }
      containers:
        - name: shop
          image: shop
          imagePullPolicy: IfNotPresent
          env:
            - name: POD_IP
              valueFrom:
                fieldRef: { fieldPath: status.podIP }
            # Set this to 'false' once the first instances are ready. Otherwise new instances that
            # find only each other create a second, empty ensemble.
            - name: FIRST_DEPLOYMENT
              value: "true"
            - name: ENSEMBLE_SECRET
              valueFrom:
                secretKeyRef: { name: shop-ensemble, key: secret }
          ports:
            - { name: http, containerPort: 3000 }
            - { name: ensemble, containerPort: 2888 }
          # The route answers with coordinator.health. It is no liveness probe, because a restart
          # does not end an outage.
          readinessProbe:
            httpGet: { path: /ready, port: http }
            periodSeconds: 5
          resources:
            requests: { cpu: 250m, memory: 512Mi }
            limits: { memory: 1Gi }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: data, mountPath: /var/lib/shop }
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 10Gi
