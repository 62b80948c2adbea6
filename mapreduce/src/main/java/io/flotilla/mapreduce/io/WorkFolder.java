package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.os.PrivateFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** The folder for the files of one node's tasks. It has a subfolder for each job, and in it one for each attempt. */
public record WorkFolder(Path root) {
  private static final Pattern JOB_ID = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,127}");
  private static final Pattern OWN_JOB = Pattern.compile("job-\\d+");
  private static final Pattern OWN_ATTEMPT = Pattern.compile("[mr]-\\d{5,}-\\d+");

  /**
   * The folder of a node within a configured one, which may have other files and may be shared with other nodes. Its name depends on the
   * node's data folder, because the nodes of two clusters can have the same id.
   */
  public static WorkFolder within(Path configured, String node, Path dataFolder) {
    return new WorkFolder(configured.resolve("flotilla-%s-%08x".formatted(node, dataFolder.toAbsolutePath().toString().hashCode())));
  }

  /** Returns the folder for an attempt's files. Creates it if necessary. */
  public Path scratch(AttemptId attempt) throws IOException {
    return Files.createDirectories(attemptFolder(attempt));
  }

  /** The complete output of a map attempt. Exists only when the attempt is done. */
  public Path mapOutput(AttemptId attempt) {
    return attemptFolder(attempt).resolve("output");
  }

  public void removeAttempt(AttemptId attempt) {
    remove(attemptFolder(attempt), "its job ends");
  }

  public void removeJob(String jobId) {
    remove(jobFolder(jobId), "this node starts");
  }

  /** Only logs an error, because the files are removed again later. */
  private static void remove(Path folder, String later) {
    try {
      Folders.remove(folder);
    } catch (IOException e) {
      // With a logger in a field, SLF4J would complain in the log of each job that has no binding.
      LoggerFactory.getLogger(WorkFolder.class).warn("Cannot remove {}, will try again when {}", folder, later, e);
    }
  }

  /**
   * Removes the attempts' files that an earlier run of this node has left, and creates the folder if necessary. Files with other names stay.
   */
  public void clear() throws IOException {
    PrivateFolders.create(root);
    for (Path job : foldersIn(root, OWN_JOB)) {
      for (Path attempt : foldersIn(job, OWN_ATTEMPT)) {
        Folders.remove(attempt);
      }
      Folders.removeIfEmpty(job);
    }
  }

  private static List<Path> foldersIn(Path parent, Pattern name) throws IOException {
    try (Stream<Path> files = Files.list(parent)) {
      return files.filter(file -> Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS))
          .filter(folder -> name.matcher(folder.getFileName().toString()).matches()).toList();
    } catch (NoSuchFileException _) {
      return List.of(); // Its job has just ended.
    }
  }

  private Path attemptFolder(AttemptId attempt) {
    TaskId task = attempt.task();
    String phase = task.phase() == TaskId.Phase.MAP ? "m" : "r";
    return jobFolder(task.jobId()).resolve(String.format(Locale.ROOT, "%s-%05d-%d", phase, task.number(), attempt.attempt()));
  }

  /** Checks the id, because it may come from the network and could otherwise lead to another folder. */
  private Path jobFolder(String jobId) {
    if (!JOB_ID.matcher(jobId).matches()) {
      throw new IllegalArgumentException("\"%s\" is not a valid job id".formatted(jobId));
    }
    return root.resolve(jobId);
  }
}
