/**
 * A node's gateway to the group of etcd's keys. Start at {@link io.flotilla.etcd.gateway.Gateway}, which turns
 * what a port does into a {@code GatewayMessage}. The actor {@code Dispatcher} receives these, and passes each request
 * to the class of its service, such as {@code KvCalls}.
 *
 * <p>A write goes through {@code WriteLanes}. A read goes through {@code Pages}, and {@code Listings} joins the pages
 * of a range into a {@code Body}, which a {@code Call} sends at the client's pace. {@code AnswerShare} bounds what
 * waits for slow clients.
 *
 * <p>A {@code Watcher} is a revision in the log. The {@code Feed} follows the log, and wakes the watchers whose keys
 * have changed. Their {@code WatchStream} then makes a {@code Delivery} for each of them.
 *
 * <p>The actor shares its thread with Raft. So work that grows with an answer, or with the number of watchers, goes
 * through the {@code Pacer}.
 *
 * <p>Rules: all state belongs to one actor, and each future that the classes here pass around completes in that actor.
 * {@code Self} brings the results of other threads there. A call that fails throws an {@code EtcdException}.
 * The package knows no sockets, so the simulation runs it unchanged.
 */
package io.flotilla.etcd.gateway;
