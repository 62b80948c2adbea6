package io.flotilla.convert;

import io.flotilla.convert.format1.OldCluster;
import io.flotilla.convert.image.ClusterImage;
import io.flotilla.convert.image.ImageWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Stream;

/** Tells the user what a conversion has kept and dropped, and what is left to do. */
final class Report {
  private static final List<String> DROPPED = List.of(
      "Dropped the retry sessions: a write from before the stop is applied again if a client retries it now.",
      "Dropped the list of jobs: the output of finished jobs stays, and unfinished jobs must be submitted again.");
  private static final Set<String> OF_NODE =
      Set.of("FORMAT", "LOCK", "replicas", "replicas.next", "rocksdb", "spool", "mapreduce", "mapreduce-jobs");

  private Report() {}

  /** {@code folders} are by node. */
  static List<String> of(OldCluster old, SortedMap<String, NodeFolder> folders) throws IOException {
    ClusterImage image = old.image();
    List<String> lines = new ArrayList<>();
    lines.add(String.format(Locale.ROOT, "Converted %s. Keys: %,d, from the replica of %s. Latest revision: %d.",
        String.join(", ", folders.keySet()), image.records().size(), old.source(), image.revision()));
    image.groups().forEach((group, members) -> lines.add("%s keeps its %s%s.".formatted(group, members,
        ImageWriter.isPinned(image, members) ? ", until you run 'flotilla groups unpin %s'".formatted(group) : "")));
    lines.addAll(DROPPED);
    old.droppedGroups().forEach(group ->
        lines.add("Dropped the group %s: it has no majority in these folders. It had no keys.".formatted(group)));
    image.nodes().stream().filter(node -> !folders.containsKey(node)).forEach(node -> lines.add(
        "%s was not converted. Start it with an empty folder, and run 'flotilla nodes repair %s'.".formatted(node, node)));
    lines.addAll(oldFolders(folders.values()));
    return lines;
  }

  /** For a conversion of which only the last renames were left. */
  static List<String> ofFinished(List<NodeFolder> folders) throws IOException {
    List<String> lines = new ArrayList<>(List.of("Finished the conversion that was interrupted."));
    lines.addAll(DROPPED);
    lines.addAll(oldFolders(folders));
    return lines;
  }

  private static List<String> oldFolders(Collection<NodeFolder> folders) throws IOException {
    List<String> lines = new ArrayList<>();
    lines.add("The old folders are unchanged. Delete them once you have checked the cluster:");
    for (Path kept : folders.stream().map(NodeFolder::kept).filter(Files::exists).toList()) {
      List<String> others = otherFiles(kept);
      String remark = others.isEmpty() ? "" : " (not copied to the new folder: %s)".formatted(String.join(", ", others));
      lines.add("  " + kept + remark);
    }
    return lines;
  }

  /** Files that no node has written, such as a configuration or a key store. The node may need them to start. */
  private static List<String> otherFiles(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.map(file -> file.getFileName().toString()).filter(name -> !OF_NODE.contains(name)).sorted().toList();
    }
  }
}
