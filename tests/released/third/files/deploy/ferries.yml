apiVersion: apps/v1
kind: Deployment
metadata:
  name: booking-web
  namespace: ferries
  labels:
    team: harbour
spec:
  replicas: 3
  selector:
    matchLabels: {app: booking}
  template:
    metadata:
      labels:
        app: booking
        app.kubernetes.io/part-of: ferry-booking
    spec:
      initContainers:
        - name: wait
          image: busybox
          command: ["sh", "-c", "until wget -q http://reports:80; do sleep 2; done"]
      containers:
        - name: web
          image: registry.example.com/booking:4
          ports: [{containerPort: 8080}]
          envFrom:
            - configMapRef: {name: addresses}
          readinessProbe:
            httpGet: {path: /ready, port: 8080}
            periodSeconds: 5
          startupProbe:
            httpGet: {path: /ready, port: 8080}
            periodSeconds: 5
            failureThreshold: 12
---
apiVersion: v1
kind: Service
metadata: {name: booking, namespace: ferries}
spec:
  selector: {app: booking}
  ports: [{name: http, port: 80, targetPort: 8080}]
---
apiVersion: v1
kind: Service
metadata: {name: booking-public, namespace: ferries}
spec:
  type: LoadBalancer
  selector: {app: booking}
  ports: [{name: http, port: 443, targetPort: 8080}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: fares, namespace: ferries}
spec:
  template:
    metadata:
      labels: {app: fares}
    spec:
      containers:
        - name: fares
          image: registry.example.com/fares:2
          env:
            - {name: PORT, value: "8080"}
            - {name: CACHE_HOST, value: fares-cache}
            - {name: CURRENCY_ADDR, value: "currency:7000"}
---
apiVersion: v1
kind: Service
metadata: {name: fares, namespace: ferries}
spec:
  selector: {app: fares}
  ports: [{port: 8080}]
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: fares, namespace: ferries}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: fares}
  minReplicas: 2
  maxReplicas: 9
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: fares-cache, namespace: ferries}
spec:
  template:
    metadata:
      labels: {app: fares-cache}
    spec:
      containers:
        - {name: cache, image: "redis:7-alpine"}
---
apiVersion: v1
kind: Service
metadata: {name: fares-cache, namespace: ferries}
spec:
  selector: {app: fares-cache}
  ports: [{name: tcp-redis, port: 6379}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: tickets, namespace: ferries}
spec:
  replicas: "2"
  template:
    metadata:
      labels: {app: tickets}
    spec:
      containers:
        - name: tickets
          image: registry.example.com/tickets:9
          env:
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef: {name: tickets-db, key: url}
---
apiVersion: v1
kind: Service
metadata: {name: tickets, namespace: ferries}
spec:
  selector: {app: tickets}
  ports: [{name: grpc, port: 9000}]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: tickets-db, namespace: ferries}
spec:
  template:
    metadata:
      labels: {app: tickets-db}
    spec:
      containers:
        - {name: db, image: "docker.io/library/postgres:17"}
---
apiVersion: v1
kind: Service
metadata: {name: tickets-db, namespace: ferries}
spec:
  clusterIP: None
  selector: {app: tickets-db}
  ports: [{port: 5432}]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: reports, namespace: ferries}
spec:
  template:
    metadata:
      labels: {app: reports}
    spec:
      containers:
        - name: reports
          image: registry.example.com/reports:1
          args: ["--tickets=tickets:9000", "--every=1h"]
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: load-test, namespace: ferries}
spec:
  template:
    metadata:
      labels: {app: load-test}
    spec:
      containers:
        - name: client
          image: registry.example.com/load-test:1
          env: [{name: TARGET, value: "http://booking-public:443"}]
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: clean-up, namespace: ferries}
spec:
  jobTemplate:
    spec:
      template:
        spec:
          containers: [{name: sql, image: "postgres:17", args: ["--host=tickets-db"]}]
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: booking, namespace: ferries}
spec:
  minAvailable: 2
  selector:
    matchLabels: {app: booking}
