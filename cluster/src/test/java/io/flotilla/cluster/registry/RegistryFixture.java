package io.flotilla.cluster.registry;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** Registries for tests. */
public final class RegistryFixture {
  private RegistryFixture() {}

  /** The nodes n1, n2 and n3 with their first groups. */
  public static Registry threeNodes() {
    return after(Registry.EMPTY, found(), register("n1", "folder-n1"),
        register("n2", "folder-n2"), register("n3", "folder-n3"));
  }

  public static RegistryCommand found() {
    return new RegistryCommand.Found(firstGroups(), new TreeMap<>(Map.of("n1", "folder-n1", "n2", "folder-n2", "n3", "folder-n3")));
  }

  public static SortedMap<String, SortedSet<String>> firstGroups() {
    SortedMap<String, SortedSet<String>> groups = new TreeMap<>();
    groups.put("meta", new TreeSet<>(List.of("n1", "n2", "n3")));
    groups.put("g1", new TreeSet<>(List.of("n1", "n2", "n3")));
    return groups;
  }

  public static RegistryCommand register(String node, String folderId) {
    return new RegistryCommand.RegisterNode(node, "127.0.0.1", 7000, Optional.of("http://127.0.0.1:8000"), "", folderId);
  }

  public static Registry after(Registry start, RegistryInput... commands) {
    Registry registry = start;
    for (RegistryInput command : commands) {
      registry = RegistryInput.apply(registry, command).next();
    }
    return registry;
  }
}
