package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.job.AttemptId;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.TaskId;
import io.flotilla.os.DurableFiles;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;

/**
 * A folder with the parts of a job's output. While the job runs, the subfolder {@code _temporary/JOB} holds unfinished parts and shows which job
 * owns the folder. The file {@code _SUCCESS} shows that the output is complete.
 */
public record OutputFolder(Path path) implements JobOutput {
  private static final String TEMPORARY = "_temporary";
  private static final String SUCCESS = "_SUCCESS";

  Path part(TaskId task) {
    return path.resolve(task.partName());
  }

  Path temporaryPart(AttemptId attempt) {
    return owned(attempt.task().jobId()).resolve(attempt.task().partName() + "-" + attempt.attempt());
  }

  @Override
  public void requireAvailable() throws JobRefusedException {
    if (Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
      throw new JobRefusedException(JobRefusedException.Reason.CONFLICT,
          "the output %s exists already; name a folder that does not".formatted(path));
    }
  }

  @Override
  public void prepare(String jobId) throws JobRefusedException, IOException {
    if (isOurs(jobId)) {
      return;
    }
    requireAvailable();
    if (path.getParent() != null) {
      DurableFiles.createFolders(path.getParent());
    }
    // Create the folder under a temporary name, with the owner's id inside, and then rename it. Otherwise a crash could leave a folder without
    // an owner.
    Path nascent = path.resolveSibling(".%s.%s".formatted(path.getFileName(), jobId));
    DurableFiles.createFolders(nascent.resolve(TEMPORARY).resolve(jobId));
    try {
      DurableFiles.rename(nascent, path);
    } catch (FileSystemException e) {
      Folders.remove(nascent);
      if (!isOurs(jobId)) {
        requireAvailable();
        throw e;
      }
    }
  }

  @Override
  public void commit(String jobId) throws IOException {
    if (!isOurs(jobId)) {
      if (Files.exists(path.resolve(SUCCESS))) {
        return;
      }
      throw new IOException("the output %s no longer belongs to this job".formatted(path));
    }
    Path success = path.resolve(SUCCESS);
    if (!Files.exists(success)) {
      Files.createFile(success);
    }
    DurableFiles.sync(path);
    Folders.remove(path.resolve(TEMPORARY));
  }

  @Override
  public void abort(String jobId) throws IOException {
    Folders.remove(path.resolveSibling(".%s.%s".formatted(path.getFileName(), jobId)));
    if (isOurs(jobId)) {
      // The parts go first. Otherwise an interrupted abort could leave parts in a folder without an owner.
      for (String name : Objects.requireNonNullElse(path.toFile().list(), new String[0])) {
        if (name.equals(SUCCESS) || name.matches("part-[mr]-\\d{5}")) {
          Files.deleteIfExists(path.resolve(name));
        }
      }
      Folders.remove(path.resolve(TEMPORARY));
      Folders.removeIfEmpty(path);
    }
  }

  private boolean isOurs(String jobId) {
    return Files.isDirectory(owned(jobId));
  }

  private Path owned(String jobId) {
    return path.resolve(TEMPORARY).resolve(jobId);
  }
}
