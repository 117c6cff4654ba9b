services:
  gate: { build: Gate, ports: ["80:8080"] }
  lockers: { image: "lockers:2" }
  visits: { image: "postgres:17" }
