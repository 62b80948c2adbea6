package io.flotilla.scenarios.build;

import java.util.List;

/** The tags that divide the slow tests. CONTRIBUTING.md describes them. */
final class Areas {
  static final List<String> ALL = List.of("merge",
      "consensus", "store", "cluster", "files", "zookeeper", "etcd", "jobs", "clients", "tools", "release", "deploy", "soak");

  private Areas() {}
}
