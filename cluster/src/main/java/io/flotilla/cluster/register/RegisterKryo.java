package io.flotilla.cluster.register;

import io.flotilla.persistence.kryo.RecordModule;

/** Registers the acceptors' messages and events. Their serialization ids start at 700. */
public final class RegisterKryo extends RecordModule {
  public RegisterKryo() {
    super(700, AcceptorProtocol.Ask.class, AcceptorProtocol.Reply.class, AcceptorChange.Batch.class);
  }
}
