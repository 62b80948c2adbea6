/**
 * The metrics of etcd's port under etcd's own names, so that its alerts and dashboards work. They have a registry of their
 * own. Start at {@link io.flotilla.metrics.etcd.EtcdSeries}.
 */
package io.flotilla.metrics.etcd;
