import module java.base;

/** A store together with one of its clients, in the order of the tables. */
enum Form {
  JAVA("Flotilla, cluster client"),
  THIN("Flotilla, thin client"),
  HTTP("Flotilla, HTTP"),
  JRAFT("JRaft"),
  ZOOKEEPER("ZooKeeper"),
  JETCD("etcd, jetcd"),
  ETCD_HTTP("etcd, JSON gateway");

  private final String title;

  Form(String title) {
    this.title = title;
  }

  static Form named(String name) {
    return valueOf(name.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  boolean isFlotilla() {
    return this == JAVA || this == THIN || this == HTTP;
  }

  /** The title, with a mark if the operation promises less than in the other stores. */
  String title(Operation operation) {
    return isWeaker(operation) ? title + " †" : title;
  }

  boolean isWeaker(Operation operation) {
    return this == ZOOKEEPER && operation == Operation.GET;
  }
}
