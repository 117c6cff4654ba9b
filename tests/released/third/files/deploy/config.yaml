# Addresses that several workloads share.
apiVersion: v1
kind: ConfigMap
metadata:
  name: addresses
  namespace: ferries
data:
  FARES_URL: "http://fares.ferries.svc.cluster.local:8080/v1"
  TICKETS_ADDR: tickets:9000
  OTEL_EXPORTER_OTLP_ENDPOINT: http://booking:4317
  GREETING: ahoy
---
apiVersion: v1
kind: Secret
metadata:
  name: tickets-db
  namespace: ferries
stringData:
  url: postgres://tickets:hunter2@tickets-db/tickets?sslmode=disable
---
apiVersion: example.com/v1
kind: Unknown
metadata: {name: nobody-reads-this}
---
