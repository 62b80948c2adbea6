/**
 * Care for TCP connections. {@link io.flotilla.net.ConnectionLimit} bounds those of one port.
 * The client ports take the memory for theirs from one {@link io.flotilla.net.ConnectionPool}.
 * {@link io.flotilla.net.TcpTap} applies a limit to the port of remoting, and {@link io.flotilla.net.LinkWatch} replaces
 * connections that have gone silent. {@link io.flotilla.net.Hosts} has the rules for host names.
 */
package io.flotilla.net;
