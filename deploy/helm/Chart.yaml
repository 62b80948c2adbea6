apiVersion: v2
name: flotilla
description: A strongly consistent store with REST and the protocols of etcd, ZooKeeper and S3. See docs/deploy.md.
version: 1.5.0
appVersion: 1.5.0
# From this version on, a probe can have its own grace period.
kubeVersion: ">=1.28.0-0"
