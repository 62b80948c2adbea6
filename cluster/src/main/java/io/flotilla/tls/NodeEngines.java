package io.flotilla.tls;

import javax.net.ssl.SSLEngine;
import org.apache.pekko.remote.artery.tcp.SSLEngineProvider;

/** A provider of TLS between nodes that can name the other side when it refuses a certificate. */
public interface NodeEngines extends SSLEngineProvider {
  /** The engine for a connection that this host has opened. Pekko's own method gets only the listening address. */
  SSLEngine serverEngineFor(String peerHost);
}
