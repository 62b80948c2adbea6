package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.job.PlanningMarks;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An empty file for each planning in progress, as {@link AttemptFiles} has one for each attempt. */
final class PlanningFiles implements PlanningMarks {
  private static final Logger LOG = LoggerFactory.getLogger(PlanningFiles.class);
  private static final String INFIX = "-planning-";

  private final Path folder;
  private final Set<Path> died = ConcurrentHashMap.newKeySet();
  private final Set<Path> inProgress = ConcurrentHashMap.newKeySet();
  private volatile boolean isClosed;

  PlanningFiles(Path folder) throws IOException {
    this.folder = Files.createDirectories(folder);
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + INFIX + "*")) {
      files.forEach(died::add);
    }
  }

  @Override
  public <T> T during(String jobId, Supplier<T> planning) {
    Path file = folder.resolve(jobId + INFIX + UUID.randomUUID());
    add(file);
    try {
      return planning.get();
    } finally {
      remove(file);
    }
  }

  /** A job on a full disk is planned without a mark, because its output may be elsewhere. */
  private void add(Path file) {
    inProgress.add(file);
    try {
      Files.createFile(file);
    } catch (IOException e) {
      LOG.warn("Cannot create {}, so a death of this node will not count against the job", file, e);
    }
    if (isClosed) {
      remove(file);
    }
  }

  private void remove(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      LOG.warn("Cannot remove {}, so it may count as a death when this node starts again", file, e);
    }
    inProgress.remove(file);
    died.remove(file);
  }

  @Override
  public SortedMap<String, Integer> deaths() {
    SortedMap<String, Integer> deaths = new TreeMap<>();
    died.forEach(file -> deaths.merge(jobOf(file), 1, Integer::sum));
    return deaths;
  }

  void removeJob(String jobId) {
    died.stream().filter(file -> jobOf(file).equals(jobId)).forEach(this::remove);
  }

  /** The node stops cleanly. A planning may last longer, but has not caused that. */
  void close() {
    isClosed = true;
    inProgress.forEach(this::remove);
  }

  private static String jobOf(Path file) {
    String name = file.getFileName().toString();
    return name.substring(0, name.indexOf(INFIX));
  }
}
