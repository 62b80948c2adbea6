/**
 * A node's side of its clients' connections. One actor, {@code GatewayActor}, runs all other classes here, which are pure.
 *
 * <p>Begin with {@code Connection}, which watches the time limits.
 * {@code RequestBatches} then sends the client's requests to the tree, one request batch at a time, and puts answers and events in the
 * order of their zxids. {@code Feed} brings the changes, and {@code Subscriptions} says which connections they concern.
 * {@code Stragglers} gives them later to the connections that had no room. {@code Outbox} holds frames back until {@code Renewals} has
 * proved that the session is alive. {@code WriteBatcher} lets the writes of all connections leave together.
 *
 * <p>{@code WriteCalls} sends the writes, with the small reads between them. {@code ReadCall} gets the answers to other reads, and
 * {@code LargeReads} those that come in pieces. {@code HeldAnswers} and {@code EventMemory} limit what all connections hold back.
 * {@code RequestReports} reports each request and each refusal to the node.
 *
 * <p>Each session caches the responses of its latest write batch, in case the writes are resent to a new leader. Responses
 * over 256 bytes share 8 MiB across all sessions, and the oldest are evicted first. A write that is resent after that is
 * not applied again. Its client loses the connection, but keeps the session.
 *
 * <p>A client may close its socket without waiting for responses. The writes that have arrived are applied in order, and a
 * following closeSession ends the session. But if a reconnecting client closes before the handshake completes, its requests
 * are dropped.
 */
package io.flotilla.zookeeper.gateway;
