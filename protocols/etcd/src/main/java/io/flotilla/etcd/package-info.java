/**
 * etcd's v3 API, as a service with a group of its own. Start at {@link io.flotilla.etcd.EtcdService}.
 *
 * <p>A request passes four packages. {@code socket} takes it from gRPC or JSON. {@code wire} has its message.
 * {@code gateway} checks it and turns it into commands and queries. {@code store} is the state machine that answers
 * those. {@code snapshot} has etcd's file format.
 */
package io.flotilla.etcd;
