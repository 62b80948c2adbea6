package io.flotilla.traffic;

import java.util.Locale;

/** The ports that serve clients. */
public enum ClientPort {
  REST, ETCD, ZOOKEEPER, S3;

  /** The name in logs, metrics and the API. */
  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
