package io.flotilla.mapreduce.engine;

import com.typesafe.config.Config;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.kv.KvClient;
import io.flotilla.mapreduce.io.Folders;
import io.flotilla.mapreduce.io.RecordReader;
import io.flotilla.mapreduce.io.RecordStore;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.objects.NodeObjects;
import io.flotilla.mapreduce.objects.TaskObjects;
import io.flotilla.raft.actor.RaftClock;
import io.flotilla.settings.SettingsReader;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The children of one job on this node. Each child runs one attempt at a time, and is reused after a successful attempt. The children share a
 * log and a folder. The folder holds a copy of the jar, made when the first child started. Thread-safe.
 */
final class JobChildren {
  /** Contains a folder for each job that has not ended. */
  static final String RUNNING = "running";

  private static final String JAR = "job.jar";
  /** Maximum size of one job's output on this node. */
  private static final long LOG_BYTES = 1024 * 1024;
  /** Number of jobs whose output is kept. */
  private static final int LOGS = 50;

  private final TaskEnvironment environment;
  private final KvClient store;
  private final TaskObjects objects;
  private final Executor threads;
  private final String jobId;
  private final Path logs;
  private final Path folder;
  private final JobLog log;
  private final Deque<Child> idle = new ArrayDeque<>();
  private final Set<Child> all = new HashSet<>();
  private boolean ended;

  /** {@code root} is the folder for the jars and the output of all user jobs on this node. */
  JobChildren(TaskEnvironment environment, Path root, String jobId, KvClient store, Executor threads) {
    this.environment = environment;
    this.store = store;
    this.objects = environment.store().map(RecordStore::objects).orElse(NodeObjects.OFF);
    this.threads = threads;
    this.jobId = jobId;
    this.logs = root.resolve("logs");
    this.folder = root.resolve(RUNNING).resolve(jobId);
    this.log = new JobLog(logs, jobId, LOG_BYTES);
  }

  /** Adds the path of the log to the reason of a failure. */
  String withLog(String reason) {
    return log.exists() ? "%s; what the job printed is in %s".formatted(reason, log.file()) : reason;
  }

  /**
   * Returns an idle child. If there is none, starts one and blocks until it is ready.
   *
   * @throws JobRefusedException if the jar does not exist
   */
  Child take(JobSpec spec) throws IOException, JobRefusedException, Child.GoneException {
    Child child;
    synchronized (this) {
      checkNotEnded();
      for (Child waiting = idle.pollFirst(); waiting != null; waiting = idle.pollFirst()) {
        if (waiting.isAlive()) {
          return waiting;
        }
      }
      Files.createDirectories(folder);
      if (spec.jar().isPresent()) {
        copyJar(spec.jar().get());
      }
      ChildMessage.Begin begin = new ChildMessage.Begin(
          environment.settings().withoutTlsKey(), environment.node(), environment.folder().root().toString());
      child = Child.launch(command(), begin, folder, log, store, objects, threads);
      all.add(child);
    }
    child.awaitReady();
    return child;
  }

  private void checkNotEnded() throws IOException {
    if (ended) {
      throw new IOException("%s has ended".formatted(jobId));
    }
  }

  /** Uses a copy of the jar. Otherwise a running JVM could fail if the original is replaced. */
  private void copyJar(String jar) throws IOException, JobRefusedException {
    Path copy = folder.resolve(JAR);
    if (Files.exists(copy)) {
      return;
    }
    Path next = folder.resolve(JAR + ".next");
    try (InputStream in = openJar(jar)) {
      Files.copy(in, next, StandardCopyOption.REPLACE_EXISTING);
    }
    Files.move(next, copy, StandardCopyOption.ATOMIC_MOVE);
  }

  private InputStream openJar(String jar) throws IOException, JobRefusedException {
    Optional<ObjectPlace> place = ObjectPlace.of(jar);
    if (place.isPresent()) {
      TaskObjects.Owned found = objects.find(place.get()).orElseThrow(() -> JobRefusedException.invalid("there is no object " + jar));
      return objects.read(found.object(), 0);
    }
    Path file = Path.of(jar);
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw JobRefusedException.invalid("there is no readable file %s".formatted(file));
    }
    return Files.newInputStream(file);
  }

  /**
   * The class path contains only the classes that a child needs, and the job's jar. The libraries for compressed input come last, so that a
   * job keeps its own versions of them.
   */
  private List<String> command() {
    Stream<String> own = Stream.of(ChildMain.class, KvClient.class, KeyRange.class, RaftClock.class, SettingsReader.class, Config.class,
        Logger.class).map(JobChildren::location);
    Stream<String> libraries = RecordReader.libraries().stream().map(JobChildren::location);
    String classPath = Stream.of(own, Stream.of(folder.resolve(JAR).toString()), libraries).flatMap(part -> part).distinct()
        .collect(Collectors.joining(File.pathSeparator));
    return List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        "-Xmx" + environment.settings().childHeapBytes(), "-XX:+UseSerialGC", "-XX:-UsePerfData", "-Djava.awt.headless=true",
        "-Djava.io.tmpdir=" + System.getProperty("java.io.tmpdir"), "--enable-native-access=ALL-UNNAMED",
        "-Dstdout.encoding=UTF-8", "-Dstderr.encoding=UTF-8", "-Dslf4j.internal.verbosity=ERROR", "-cp", classPath, ChildMain.class.getName());
  }

  private static String location(Class<?> type) {
    try {
      return Path.of(type.getProtectionDomain().getCodeSource().getLocation().toURI()).toString();
    } catch (URISyntaxException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Makes a child available again after a successful attempt. */
  synchronized void giveBack(Child child) {
    if (!ended && child.isAlive()) {
      idle.addFirst(child);
    }
  }

  /** Kills a child that must not be reused. */
  synchronized void discard(Child child, String because) {
    all.remove(child);
    child.kill(because);
  }

  /** Kills children that have been silent or idle for too long. */
  synchronized void look() {
    all.forEach(child -> child.endIfSilent(environment.settings().taskTimeout()));
    all.removeIf(child -> !child.isAlive());
  }

  /** Kills all children, and removes their files except the log. */
  void end() throws IOException {
    List<Child> left;
    synchronized (this) {
      ended = true;
      idle.clear();
      left = new ArrayList<>(all);
      all.clear();
    }
    left.forEach(child -> child.kill("was killed, because its job had ended"));
    left.forEach(Child::awaitEnd);
    log.close();
    Folders.remove(folder);
    JobLog.deleteOldest(logs, LOGS);
  }
}
