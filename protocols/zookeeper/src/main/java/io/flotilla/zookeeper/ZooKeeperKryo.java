package io.flotilla.zookeeper;

import io.flotilla.persistence.kryo.RecordModule;

/** Registers the messages that the service sends between nodes, with ids from 600. */
public final class ZooKeeperKryo extends RecordModule {
  public ZooKeeperKryo() {
    super(600, PortDirectory.GetPort.class, PortDirectory.OfNode.class,
        SessionDirectory.FindClients.class, SessionDirectory.FoundClients.class);
  }
}
