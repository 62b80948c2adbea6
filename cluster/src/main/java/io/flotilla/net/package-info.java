/**
 * Care for TCP connections. {@link io.flotilla.net.ConnectionLimit} bounds those of one port.
 * {@link io.flotilla.net.TcpTap} applies it to the port of remoting, and {@link io.flotilla.net.LinkWatch} replaces
 * connections that have gone silent. {@link io.flotilla.net.Hosts} has the rules for host names.
 */
package io.flotilla.net;
