/** etcd's API on real nodes: beside a real etcd, with its clients, at its limits, and under Kubernetes. */
package io.flotilla.scenarios.etcd;
