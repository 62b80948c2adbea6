package io.flotilla.convert;

import io.flotilla.convert.format1.OldCluster;
import io.flotilla.convert.image.ImageWriter;
import io.flotilla.convert.image.Progress;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Converts the folders of one stopped cluster. */
public final class Conversion {
  private Conversion() {}

  /**
   * Converts the folders, or finishes their interrupted conversion.
   *
   * @param progress receives a line for each step
   * @return what the user must know about the result, in sentences
   * @throws IOException the folders are refused, a disk has failed, or the thread was interrupted
   */
  public static List<String> run(List<NodeFolder> folders, Consumer<String> progress) throws IOException {
    try (FolderLocks locks = new FolderLocks()) {
      for (NodeFolder folder : folders) {
        if (folder.isOld()) {
          locks.lock(folder.path());
        } else if (Files.exists(folder.kept())) {
          locks.lock(folder.kept());
        }
      }
      FolderSwap swap = new FolderSwap(folders);
      if (swap.settle()) {
        return Report.ofFinished(folders);
      }
      SortedMap<String, NodeFolder> byNode = byNode(folders);
      try {
        return convert(byNode, swap, new Progress(progress));
      } finally {
        swap.settle();
      }
    }
  }

  private static List<String> convert(SortedMap<String, NodeFolder> folders, FolderSwap swap, Progress progress)
      throws IOException {
    SortedMap<String, Path> used = new TreeMap<>();
    folders.forEach((node, folder) -> {
      if (folder.isUsed()) {
        used.put(node, folder.path());
      }
    });
    OldCluster old = OldCluster.read(used, progress);
    ImageWriter writer = new ImageWriter(old.image(), folders.keySet(), progress);
    for (Map.Entry<String, NodeFolder> folder : folders.entrySet()) {
      writer.write(swap.stage(folder.getValue()), folder.getKey());
    }
    progress.begin("Replacing the folders", 1);
    swap.commit();
    return Report.of(old, folders);
  }

  private static SortedMap<String, NodeFolder> byNode(List<NodeFolder> folders) throws IOException {
    SortedMap<String, NodeFolder> byNode = new TreeMap<>();
    for (NodeFolder folder : folders) {
      requireOldOrLost(folder);
      requireReplaceable(folder);
      NodeFolder other = byNode.put(folder.nodeId(), folder);
      if (other != null) {
        throw new IOException("%s and %s both belong to a node %s. Name one folder for each node of one cluster"
            .formatted(other.path(), folder.path(), folder.nodeId()));
      }
    }
    return byNode;
  }

  private static void requireOldOrLost(NodeFolder folder) throws IOException {
    if (folder.plannedId().isPresent() && isEmpty(folder.path())) {
      return;
    }
    folder.requireMarked();
    if (!folder.isOld()) {
      throw new IOException(("%s already has a later format, but other folders have format 1. If its cluster was converted "
          + "without them, move them away, start their nodes, and run 'flotilla nodes repair' for each. "
          + "Otherwise move this folder away").formatted(folder.path()));
    }
  }

  private static void requireReplaceable(NodeFolder folder) throws IOException {
    Path path = folder.path();
    if (Files.exists(folder.kept(), LinkOption.NOFOLLOW_LINKS)) {
      throw new IOException("%s is in the way: the old folder is to get this name. Move it away".formatted(folder.kept()));
    }
    if (Files.exists(path) && !Files.getFileStore(path).equals(Files.getFileStore(path.getParent()))) {
      throw new IOException(("%s is a mount point, so it cannot be renamed. Copy the folders of all nodes elsewhere, "
          + "convert the copies, and copy the new folders back").formatted(path));
    }
  }

  private static boolean isEmpty(Path folder) throws IOException {
    if (Files.notExists(folder)) {
      return true;
    }
    try (Stream<Path> files = Files.list(folder)) {
      return files.findAny().isEmpty();
    }
  }
}
