# Adds the file store with S3 to compose.yml, on the ports 9000 to 9002 of loopback.
services:
  n1:
    environment:
      FLOTILLA_FILES_ENABLED: "on"
    ports: ["127.0.0.1:9000:9000"]
  n2:
    environment:
      FLOTILLA_FILES_ENABLED: "on"
    ports: ["127.0.0.1:9001:9000"]
  n3:
    environment:
      FLOTILLA_FILES_ENABLED: "on"
    ports: ["127.0.0.1:9002:9000"]
