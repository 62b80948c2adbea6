package io.flotilla.kv.client;

import io.flotilla.persistence.kryo.RecordModule;

/** Registers the messages of {@link ForwardProtocol}. Their serialization ids start at 800. */
public final class ForwardKryo extends RecordModule {
  public ForwardKryo() {
    super(800, ForwardProtocol.Coordinate.class, ForwardProtocol.Ping.class, ForwardProtocol.Outcome.class);
  }
}
