package io.flotilla.port.loop;

import io.netty.channel.EventLoopGroup;
import java.util.concurrent.ExecutorService;

/**
 * The threads of a port. They belong to {@link EventLoops}, and outlive the port.
 *
 * @param handshakes computes the keys and signatures of TLS, which take milliseconds for each connection
 */
public record PortThreads(EventLoopGroup loops, ExecutorService handshakes) {}
