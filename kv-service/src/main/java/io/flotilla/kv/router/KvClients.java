package io.flotilla.kv.router;

import com.typesafe.config.Config;
import io.flotilla.kv.KvClient;
import java.util.List;

/**
 * Creates {@link KvClient}s.
 *
 * @deprecated use {@link io.flotilla.kv.client.KvClients}
 */
@Deprecated
public final class KvClients {
  private KvClients() {}

  /** See {@link io.flotilla.kv.client.KvClients#connect}. */
  public static KvClient connect(List<String> contacts, Config config) {
    return io.flotilla.kv.client.KvClients.connect(contacts, config);
  }
}
