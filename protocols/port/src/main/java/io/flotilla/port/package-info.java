/**
 * The one way to serve a port for clients, on Netty. It knows no service.
 *
 * <p>Start with {@link io.flotilla.port.TcpServer}. It accepts connections, counts them, adds TLS, and stops in order. A protocol gets each
 * connection as a {@link io.flotilla.port.Link}. The protocols on HTTP/1.1 read with a {@link io.flotilla.port.RequestDecoder}, and begin
 * each response with a {@link io.flotilla.port.ResponseHead}. All ports divide their memory with a
 * {@link io.flotilla.port.budget.FairBudget}, and get their threads from {@link io.flotilla.port.loop.EventLoops}.
 */
package io.flotilla.port;
