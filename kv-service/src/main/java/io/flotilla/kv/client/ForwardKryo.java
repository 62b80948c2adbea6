package io.flotilla.kv.client;

import static java.util.Map.entry;

import io.flotilla.persistence.kryo.RecordModule;
import java.util.Map;

/** Registers the messages of {@link ForwardProtocol}. */
public final class ForwardKryo extends RecordModule {
  public ForwardKryo() {
    super(Map.ofEntries(
        entry(800, ForwardProtocol.Coordinate.class),
        entry(801, ForwardProtocol.Ping.class),
        entry(802, ForwardProtocol.Outcome.class)));
  }
}
