package io.flotilla.kv.router;

import io.flotilla.persistence.kryo.RecordModule;

/**
 * A module without classes. An actor system would not start without it, if its configuration still names it.
 *
 * @deprecated remove the key {@code flotilla.serialization.modules.kv}
 */
@Deprecated
public final class KvKryo extends RecordModule {
  private static final int FIRST_ID = 300;

  public KvKryo() {
    super(FIRST_ID);
  }
}
