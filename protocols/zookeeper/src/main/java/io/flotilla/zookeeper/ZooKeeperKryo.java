package io.flotilla.zookeeper;

import static java.util.Map.entry;

import io.flotilla.persistence.kryo.RecordModule;
import java.util.Map;

/** Registers the messages that the service sends between nodes. */
public final class ZooKeeperKryo extends RecordModule {
  public ZooKeeperKryo() {
    super(Map.ofEntries(
        entry(600, PortDirectory.GetPort.class),
        entry(601, PortDirectory.OfNode.class),
        entry(602, SessionDirectory.FindClients.class),
        entry(603, SessionDirectory.FoundClients.class)));
  }
}
