package io.flotilla.backup.save;

import io.flotilla.backup.calls.BackupChoice;
import io.flotilla.cluster.Asks;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.access.S3KeyPart;
import io.flotilla.cluster.machines.MachinePart;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.files.FilePart;
import io.flotilla.files.node.NamespaceClient;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The parts of backups that a node can save and load, and those that its cluster has. */
public record ClusterParts(Supplier<List<BackupPart>> ofNode, Supplier<? extends Set<String>> groupIds) {
  /** Stands for the parts that make sense in a single file, and reveal no secret. */
  private static final List<String> ALL = List.of("all");
  private static final Set<String> NOT_IN_ALL = Set.of(FilePart.NAME, S3KeyPart.NAME);

  public static ClusterParts of(NodeContext node) {
    return new ClusterParts(() -> withoutClaimedMachines(node.parts()), () -> groupIdsIn(node.directory()));
  }

  /** Each group of an unknown kind passes for an application's machine, unless its service has a part of its own. */
  private static List<BackupPart> withoutClaimedMachines(List<BackupPart> parts) {
    Set<String> claimed = parts.stream().filter(part -> !(part instanceof MachinePart))
        .flatMap(part -> part.groupIds().stream()).collect(Collectors.toSet());
    return parts.stream().filter(part -> !(part instanceof MachinePart && claimed.containsAll(part.groupIds()))).toList();
  }

  /**
   * Refuses a request until the node has the list of groups. Otherwise a backup would lack the groups that the node
   * does not know.
   */
  private static Set<String> groupIdsIn(ClusterDirectory directory) {
    ClusterView view = directory.latest();
    if (view.version() <= 0) {
      throw PartRefusal.temporary("this node has not received the list of groups yet");
    }
    return view.members().keySet();
  }

  /** The names of all parts, and whether they may have data. A node without the file store still knows its group. */
  public CompletionStage<SortedMap<String, Boolean>> survey() {
    SortedMap<String, Boolean> found = new ConcurrentSkipListMap<>();
    if (groupIds.get().contains(NamespaceClient.GROUP)) {
      found.put(FilePart.NAME, true);
    }
    return Asks.gather(ofNode.get().stream()
        .map(part -> part.hasData().thenAccept(hasData -> found.put(part.name(), hasData))))
        .thenApply(_ -> found);
  }

  /** The parts of a {@link BackupChoice}. */
  List<BackupPart> chosen(List<String> names, SortedMap<String, Boolean> survey) {
    return (names.equals(ALL) ? survey.keySet().stream().filter(name -> survey.get(name) && !NOT_IN_ALL.contains(name))
        : names.stream().distinct()).map(this::named).toList();
  }

  /** After a temporary refusal, a client tries the next node. */
  public BackupPart named(String name) {
    boolean isElsewhere = groupIds.get().contains(NamespaceClient.GROUP) && name.equals(FilePart.NAME);
    return ofNode.get().stream().filter(part -> part.name().equals(name)).findFirst().orElseThrow(() -> isElsewhere
        ? PartRefusal.temporary("the file store is off on this node")
        : PartRefusal.lasting("the cluster has no part '%s'".formatted(name)));
  }
}
