services:
  edge: { image: "haproxy:3", ports: ["80:80"], volumes: ["./edge/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg"] }
  maps: { image: "maps:2" }
