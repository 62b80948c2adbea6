/**
 * The port, which serves gRPC and JSON. Start at {@link io.flotilla.etcd.socket.EtcdPort}.
 *
 * <p>The first bytes of a connection make it an {@code Http2Streams} or an {@code Http1Requests}. Both give each
 * request's head to {@code Requests}, which returns a {@code GrpcCall} or a {@code JsonCall}. That call passes the
 * messages to the gateway, and writes the responses to its {@code Outlet}. {@code PlainRequests} answers the probes and
 * the scrapes of metrics.
 *
 * <p>Rule: a connection and its calls belong to one thread of Netty. Only the methods of {@code Sink} are called from
 * elsewhere. Raft shares that thread, so a connection reads little in one turn, and a large body of JSON is parsed on
 * another thread.
 */
package io.flotilla.etcd.socket;
