package io.flotilla.soak.load;

/** A row of the report. */
public enum Service {
  KEYS("Keys", "thin client"),
  REGISTERS("Registers", "thin client"),
  ETCD("etcd's keys", "jetcd"),
  ZNODES("Znodes", "Curator"),
  OBJECTS("Objects", "AWS SDK"),
  TRANSFERS("Transfers", "thin client"),
  LOCKS("Locks", "thin client"),
  ZNODE_LOCKS("Ephemeral znodes", "Curator"),
  LEASE_LOCKS("etcd's leases", "jetcd");

  private final String title;
  private final String client;

  Service(String title, String client) {
    this.title = title;
    this.client = client;
  }

  public String title() {
    return title;
  }

  public String client() {
    return client;
  }
}
