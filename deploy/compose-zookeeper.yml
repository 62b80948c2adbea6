# Adds ZooKeeper's protocol to compose.yml, on the ports 2181 to 2183 of loopback.
services:
  n1:
    environment:
      FLOTILLA_ZOOKEEPER_HOST: 0.0.0.0
      FLOTILLA_ZOOKEEPER_PORT: "2181"
    ports: ["127.0.0.1:2181:2181"]
  n2:
    environment:
      FLOTILLA_ZOOKEEPER_HOST: 0.0.0.0
      FLOTILLA_ZOOKEEPER_PORT: "2181"
    ports: ["127.0.0.1:2182:2181"]
  n3:
    environment:
      FLOTILLA_ZOOKEEPER_HOST: 0.0.0.0
      FLOTILLA_ZOOKEEPER_PORT: "2181"
    ports: ["127.0.0.1:2183:2181"]
