/**
 * TLS from PEM files or key stores, for HTTPS, remoting, map output and the command line.
 * Start at {@link io.flotilla.tls.TlsFiles}.
 */
package io.flotilla.tls;
