package io.flotilla.cli.local;

import io.flotilla.cli.common.LocalNode;
import io.flotilla.cli.common.NodeConfig;
import io.flotilla.cli.common.NodesFile;
import io.flotilla.node.NodeIds;
import io.flotilla.os.PrivateFolders;
import io.flotilla.work.CommandFailedException;
import io.flotilla.work.Pause;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The nodes of one data folder on this machine: finds the running ones and stops them. */
public final class LocalCluster {
  /** Time for a node to transfer its leaderships, finish its requests and close its database. */
  private static final Duration STOP_LIMIT = Duration.ofSeconds(20);
  private static final Duration BETWEEN_LOOKS = Duration.ofMillis(50);

  private final Path folder;

  public LocalCluster(Path folder) {
    this.folder = folder.toAbsolutePath().normalize();
  }

  Path folder() {
    return folder;
  }

  /** Work that needs exclusive use of the folder. */
  interface Work<T> {
    T run() throws IOException, InterruptedException;
  }

  /** Runs {@code work} while no other {@code up} or {@code down} uses this folder. Fails at once if one does. */
  <T> T alone(Work<T> work) throws IOException, InterruptedException {
    if (Files.exists(folder) && !Files.isDirectory(folder)) {
      throw new CommandFailedException(folder + " is a file: must be a folder, for the nodes' data");
    }
    PrivateFolders.create(folder);
    Path file = folder.resolve("up.lock");
    try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        FileLock lock = channel.tryLock()) {
      if (lock == null) {
        throw new CommandFailedException("another 'up' or 'down' is using %s (it has locked %s)".formatted(folder, file));
      }
      return work.run();
    }
  }

  /** Refuses a folder without a cluster if a new one would overwrite files in it that {@code up} has not written. */
  void refuseForeignFiles() throws IOException {
    List<Path> endangered = new ArrayList<>(List.of(folder.resolve(NodesFile.NAME)));
    List<String> possibleIds = IntStream.rangeClosed(1, UpCommand.MAX_NODES).boxed()
        .flatMap(number -> Stream.of("n" + number, "n" + (number + 1) + NodeIds.WITNESS_SUFFIX)).toList();
    for (String id : possibleIds) {
      if (!NodeConfig.isOurs(NodeConfig.fileOf(folder, id))) {
        endangered.addAll(List.of(NodeConfig.fileOf(folder, id), LocalNode.logFile(folder, id), LocalNode.outputFile(folder, id)));
      }
    }
    endangered.stream().filter(Files::exists).findFirst().ifPresent(file -> {
      throw new CommandFailedException("%s has no cluster, and a new one would overwrite %s; choose another folder with --data".formatted(folder, file));
    });
  }

  /** The running nodes, ordered by id. */
  public List<LocalNode> running() throws IOException {
    return NodesFile.read(folder).stream().flatMap(entry -> LocalNode.running(folder, entry).stream())
        .sorted(Comparator.comparing(LocalNode::id)).toList();
  }

  /** Lists these nodes in {@code nodes.json} as the running ones. */
  void write(List<LocalNode> nodes) throws IOException {
    NodesFile.write(folder, nodes.stream().sorted(Comparator.comparing(LocalNode::id)).map(LocalNode::entry).toList());
  }

  /** Stops all the nodes in parallel, and kills those that do not stop in time. Reports to {@code tell} how each one ended. */
  void stop(List<LocalNode> nodes, Consumer<String> tell) throws IOException, InterruptedException {
    nodes.forEach(node -> node.process().destroy());
    List<LocalNode> forced = List.of();
    if (!awaitEnd(nodes, STOP_LIMIT)) {
      forced = nodes.stream().filter(LocalNode::isAlive).toList();
      forced.forEach(node -> node.process().destroyForcibly());
      awaitEnd(nodes, STOP_LIMIT);
    }
    write(running());
    List<String> survivors = new ArrayList<>();
    for (LocalNode node : nodes) {
      if (node.isAlive()) {
        survivors.add("%s (pid %d)".formatted(node.id(), node.entry().pid()));
      } else {
        tell.accept((forced.contains(node) ? "%s did not stop in time and was killed" : "%s stopped").formatted(node.id()));
      }
    }
    if (!survivors.isEmpty()) {
      throw new CommandFailedException("cannot stop %s: the process belongs to another user, or its disk hangs"
          .formatted(String.join(", ", survivors)));
    }
  }

  /** Waits until all the nodes have ended. False if the limit passed first. */
  static boolean awaitEnd(List<LocalNode> nodes, Duration limit) throws InterruptedException {
    return await(() -> nodes.stream().noneMatch(LocalNode::isAlive), limit);
  }

  /** Waits until at least one of the nodes has ended. False if the limit passed first. */
  static boolean awaitAnyEnd(List<LocalNode> nodes, Duration limit) throws InterruptedException {
    return await(() -> !nodes.stream().allMatch(LocalNode::isAlive), limit);
  }

  /** Polls, because {@link ProcessHandle#onExit} never completes for a process that stays a zombie. */
  private static boolean await(BooleanSupplier ended, Duration limit) throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!ended.getAsBoolean()) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        return false;
      }
      Pause.of(Duration.ofNanos(Math.min(left, BETWEEN_LOOKS.toNanos())));
    }
    return true;
  }
}
