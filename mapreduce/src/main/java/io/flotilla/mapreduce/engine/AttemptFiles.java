package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.TaskId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An empty file for each attempt in progress. Those that a node finds at its start have died with it. The coordinator cannot know
 * that: it may have died too, and a node that stops regularly falls just as silent.
 *
 * <p>The files are not synced, which would delay each attempt. After a power cut, one attempt more or fewer may count as failed.
 * The methods block. Thread-safe.
 */
final class AttemptFiles {
  private static final Logger LOG = LoggerFactory.getLogger(AttemptFiles.class);
  private static final Pattern NAME = Pattern.compile("(.+)-([mr])-(\\d{1,9})-(\\d{1,18})");

  private final Path folder;
  private final List<AttemptId> died = new ArrayList<>();

  AttemptFiles(Path folder) throws IOException {
    this.folder = folder;
    if (Files.isDirectory(folder)) {
      try (Stream<Path> files = Files.list(folder)) {
        files.sorted().forEach(file -> parse(file.getFileName().toString()).ifPresent(died::add));
      }
    }
  }

  /** The attempts that had a file at the start. */
  List<AttemptId> died() {
    return List.copyOf(died);
  }

  void add(AttemptId attempt) throws IOException {
    Files.createDirectories(folder);
    Files.write(fileOf(attempt), new byte[0]);
  }

  void remove(AttemptId attempt) {
    try {
      Files.deleteIfExists(fileOf(attempt));
    } catch (IOException e) {
      LOG.warn("Cannot remove {}, so the attempt may count as failed when this node starts again", fileOf(attempt), e);
    }
  }

  /** The files of dead attempts stay until now, because the node could die again before it has reported them. */
  void removeJob(String jobId) {
    died.stream().filter(attempt -> attempt.task().jobId().equals(jobId)).forEach(this::remove);
  }

  private Path fileOf(AttemptId attempt) {
    return folder.resolve(attempt.toString().replace('/', '-'));
  }

  private static Optional<AttemptId> parse(String name) {
    Matcher parts = NAME.matcher(name);
    if (!parts.matches()) {
      return Optional.empty();
    }
    TaskId.Phase phase = parts.group(2).equals("m") ? TaskId.Phase.MAP : TaskId.Phase.REDUCE;
    return Optional.of(new AttemptId(new TaskId(parts.group(1), phase, Integer.parseInt(parts.group(3))), Long.parseLong(parts.group(4))));
  }
}
