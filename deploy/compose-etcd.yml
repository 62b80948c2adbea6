# Adds etcd's API to compose.yml, on the ports 2379 to 2381 of loopback.
services:
  n1:
    environment:
      FLOTILLA_ETCD_HOST: 0.0.0.0
      FLOTILLA_ETCD_PORT: "2379"
      FLOTILLA_ETCD_ADVERTISED_URL: http://127.0.0.1:2379
    ports: ["127.0.0.1:2379:2379"]
  n2:
    environment:
      FLOTILLA_ETCD_HOST: 0.0.0.0
      FLOTILLA_ETCD_PORT: "2379"
      FLOTILLA_ETCD_ADVERTISED_URL: http://127.0.0.1:2380
    ports: ["127.0.0.1:2380:2379"]
  n3:
    environment:
      FLOTILLA_ETCD_HOST: 0.0.0.0
      FLOTILLA_ETCD_PORT: "2379"
      FLOTILLA_ETCD_ADVERTISED_URL: http://127.0.0.1:2381
    ports: ["127.0.0.1:2381:2379"]
