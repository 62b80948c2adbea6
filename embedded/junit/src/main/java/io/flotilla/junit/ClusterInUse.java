package io.flotilla.junit;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.opentest4j.TestAbortedException;

/** Counts the users of a cluster, and stops it after the last one. A user is a class, a method, a whole run, or a context of Spring. */
final class ClusterInUse {
  /** Also guards {@link #users}. Static, because Spring's contexts outlive JUnit's stores. */
  private static final Map<ClusterSpec, ClusterInUse> SHARED = new HashMap<>();

  private final TestCluster cluster;
  private int users;
  private volatile boolean hasFailed;

  private ClusterInUse(TestCluster cluster) {
    this.cluster = cluster;
  }

  /** Each call needs one {@link #release}. */
  static ClusterInUse acquire(ClusterSpec spec, Optional<String> home) {
    Function<ClusterSpec, ClusterInUse> create = wanted -> new ClusterInUse(wanted.create(home));
    synchronized (SHARED) {
      ClusterInUse used = spec.isShared() ? SHARED.computeIfAbsent(spec, create) : create.apply(spec);
      used.users++;
      return used;
    }
  }

  TestCluster cluster() {
    return cluster;
  }

  /** Keeps the folder, and names it in the failure. */
  void onThrown(Throwable failure) {
    if (!(failure instanceof TestAbortedException)) {
      hasFailed = true;
      Exception note = new Exception(cluster.describe());
      note.setStackTrace(new StackTraceElement[0]);
      failure.addSuppressed(note);
    }
  }

  void release() throws IOException {
    synchronized (SHARED) {
      if (--users > 0) {
        return;
      }
      SHARED.values().remove(this);
    }
    cluster.stop();
    if (!hasFailed) {
      delete(cluster.folder());
    }
  }

  /** {@link ClusterSpec#create} has created the folder. Links in it are not followed. */
  static void delete(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }
}
