/**
 * An HTTP/1.1 server for blocking handlers. It knows nothing of S3, and passes paths and headers on unchanged, because
 * clients sign them.
 *
 * <p>Start with {@link io.flotilla.s3.transport.Exchange}, which is all that a handler sees. {@code BlockingServer} accepts
 * connections. Each {@code Connection} has a virtual thread, which parses the bytes of the {@code Inbox} with a
 * {@code RequestReader}, and writes to the {@code Outbox}. Netty's threads only move and encrypt bytes. Both boxes have a
 * fixed size, so the slower side sets the pace.
 */
package io.flotilla.s3.transport;
