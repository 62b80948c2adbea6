package io.flotilla.scenarios.batch;

import io.flotilla.scenarios.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** A memory limit like that of a container. It is a new cgroup, of version 1 or 2, beneath the cgroup of this process. */
public final class MemoryCgroup implements AutoCloseable {
  private static final Path MEMBERSHIPS = Path.of("/proc/self/cgroup");

  private enum Version {
    ONE(":memory:", "/sys/fs/cgroup/memory", "memory.limit_in_bytes", "memory.oom_control"),
    TWO("0::", "/sys/fs/cgroup", "memory.max", "memory.events");

    private final String beforePath;
    private final String root;
    private final String limit;
    private final String events;

    Version(String beforePath, String root, String limit, String events) {
      this.beforePath = beforePath;
      this.root = root;
      this.limit = limit;
      this.events = events;
    }
  }

  private final Version version;
  private final Path folder;

  private MemoryCgroup(Version version, Path folder) {
    this.version = version;
    this.folder = folder;
  }

  /** Empty if this process may not set a limit. */
  public static Optional<MemoryCgroup> create(long limitBytes) throws IOException {
    for (String line : Files.exists(MEMBERSHIPS) ? Files.readAllLines(MEMBERSHIPS) : List.<String>of()) {
      for (Version version : Version.values()) {
        Path own = Path.of(version.root, line.substring(line.indexOf('/')));
        if (line.contains(version.beforePath) && Files.exists(own.resolve("cgroup.procs"))) {
          return new MemoryCgroup(version, own.resolve("flotilla-test-" + UUID.randomUUID())).limitedTo(limitBytes);
        }
      }
    }
    return Optional.empty();
  }

  private Optional<MemoryCgroup> limitedTo(long limitBytes) throws IOException {
    try {
      Files.createDirectory(folder);
    } catch (IOException _) {
      return Optional.empty();
    }
    if (!Files.isWritable(folder.resolve(version.limit))) {
      Files.delete(folder);
      return Optional.empty();
    }
    Files.writeString(folder.resolve(version.limit), Long.toString(limitBytes), StandardOpenOption.WRITE);
    return Optional.of(this);
  }

  /** The words that run a command in this cgroup. */
  public List<String> prefix() {
    return List.of("sh", "-c", "echo $$ > \"$0\" && exec \"$@\"", folder.resolve("cgroup.procs").toString());
  }

  /** The kernel's counters, such as {@code oom_kill 0}. */
  public List<String> events() throws IOException {
    return Files.readAllLines(folder.resolve(version.events));
  }

  /** Waits until its processes have ended. */
  @Override
  public void close() {
    Await.until(folder + " is removed", () -> Files.deleteIfExists(folder));
  }
}
