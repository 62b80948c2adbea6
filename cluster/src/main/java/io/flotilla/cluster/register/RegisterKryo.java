package io.flotilla.cluster.register;

import static java.util.Map.entry;

import io.flotilla.persistence.kryo.RecordModule;
import java.util.Map;

/** Registers the acceptors' messages and events. */
public final class RegisterKryo extends RecordModule {
  public RegisterKryo() {
    super(Map.ofEntries(
        entry(700, AcceptorProtocol.Ask.class),
        entry(701, AcceptorProtocol.Reply.class),
        entry(702, AcceptorChange.Batch.class)));
  }
}
