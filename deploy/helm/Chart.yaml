apiVersion: v2
name: flotilla
description: A strongly consistent store with REST and the protocols of etcd, ZooKeeper and S3. See docs/deploy.md.
version: 2.0.0
appVersion: 2.0.0
# From this version on, a probe can have its own grace period.
kubeVersion: ">=1.28.0-0"
