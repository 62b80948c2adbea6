# Three nodes on one machine, for trying Flotilla. Build the image first: see the Dockerfile.
# For another protocol, also pass its file: -f compose-etcd.yml, -f compose-zookeeper.yml or -f compose-s3.yml.
#
# INSECURE: the nodes have no TLS and no access control. Every user of this machine and every container in the nodes'
# network can read and change everything, and run code on the nodes. So the ports are published only on loopback.
name: flotilla

x-environment: &environment
  FLOTILLA_INSECURE: "on"
  FLOTILLA_CLUSTER_INITIAL_NODES: n1=n1:7355,n2=n2:7355,n3=n3:7355
  # The memory limit leaves room for one job JVM.
  FLOTILLA_MAPREDUCE_SLOTS: "1"

x-node: &node
  image: flotilla:2.0.0
  # Otherwise Compose would try to pull an image of this name.
  pull_policy: never
  init: true
  restart: unless-stopped
  stop_grace_period: 90s
  mem_limit: 4g
  ulimits: { nofile: 65536 }
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  healthcheck:
    # The image may not include curl.
    test:
      - CMD
      - bash
      - -c
      - >-
        exec 3<>/dev/tcp/127.0.0.1/8080 &&
        printf 'GET /readyz HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n' >&3 &&
        head -n 1 <&3 | grep -q ' 200 '
    interval: 5s
    start_period: 2m

services:
  n1:
    <<: *node
    environment:
      <<: *environment
      FLOTILLA_NODE_ID: n1
      FLOTILLA_REMOTING_HOST: n1
      FLOTILLA_MAPREDUCE_SHUFFLE_HOST: n1
      FLOTILLA_HTTP_ADVERTISED_URL: http://127.0.0.1:8080
    ports: ["127.0.0.1:8080:8080"]
    volumes: ["n1:/var/lib/flotilla"]
  n2:
    <<: *node
    environment:
      <<: *environment
      FLOTILLA_NODE_ID: n2
      FLOTILLA_REMOTING_HOST: n2
      FLOTILLA_MAPREDUCE_SHUFFLE_HOST: n2
      FLOTILLA_HTTP_ADVERTISED_URL: http://127.0.0.1:8081
    ports: ["127.0.0.1:8081:8080"]
    volumes: ["n2:/var/lib/flotilla"]
  n3:
    <<: *node
    environment:
      <<: *environment
      FLOTILLA_NODE_ID: n3
      FLOTILLA_REMOTING_HOST: n3
      FLOTILLA_MAPREDUCE_SHUFFLE_HOST: n3
      FLOTILLA_HTTP_ADVERTISED_URL: http://127.0.0.1:8082
    ports: ["127.0.0.1:8082:8080"]
    volumes: ["n3:/var/lib/flotilla"]

volumes:
  n1: {}
  n2: {}
  n3: {}
