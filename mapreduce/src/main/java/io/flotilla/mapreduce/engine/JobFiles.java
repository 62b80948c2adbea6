package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.io.Folders;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.objects.TaskObjects;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipFile;
import org.apache.commons.io.IOUtils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This node's copies of the files that a job's children need. Without copies, a running JVM could fail if an original is replaced.
 * The methods block. Thread-safe.
 */
final class JobFiles {
  private static final Logger LOG = LoggerFactory.getLogger(JobFiles.class);
  private static final String SIDE_FILES = "files";

  private final Path folder;
  private final JobSpec spec;
  private final TaskObjects objects;
  private boolean isFetched;

  JobFiles(Path folder, JobSpec spec, TaskObjects objects) {
    this.folder = folder.toAbsolutePath();
    this.spec = spec;
    this.objects = objects;
  }

  Path folder() {
    return folder;
  }

  Optional<Path> jar() {
    return spec.jar().map(_ -> folder.resolve("job.jar"));
  }

  /** Makes the copies, unless they exist. Refuses the job if an original is missing. */
  synchronized void fetch() throws IOException, JobRefusedException {
    if (isFetched) {
      return;
    }
    Files.createDirectories(folder);
    if (spec.jar().isPresent()) {
      try (InputStream in = open(spec.jar().get())) {
        Files.copy(in, jar().orElseThrow(), StandardCopyOption.REPLACE_EXISTING);
      }
    }
    fetchSideFiles();
    isFetched = true;
  }

  private void fetchSideFiles() throws IOException, JobRefusedException {
    Path copies = Files.createDirectories(folder.resolve(SIDE_FILES));
    long roomBytes = JobOptions.MAX_FILE_BYTES;
    for (String original : spec.options().files()) {
      Path copy = copies.resolve(JobOptions.nameOf(original));
      try (InputStream in = open(original); OutputStream out = Files.newOutputStream(copy)) {
        roomBytes -= IOUtils.copyLarge(in, out, 0, roomBytes + 1);
      }
      if (roomBytes < 0) {
        throw JobRefusedException.invalid("with %s, the side files exceed their limit of %d MiB together"
            .formatted(original, JobOptions.MAX_FILE_BYTES >> 20));
      }
      boolean _ = copy.toFile().setExecutable(true);
    }
  }

  /** A child with scripts or side files has its own. Otherwise its tasks would see what other tasks write. */
  Path newWorkingFolder() throws IOException {
    boolean isOwn = spec.options().isStreaming() || !spec.options().files().isEmpty();
    return isOwn ? Files.createTempDirectory(folder, "child-") : folder;
  }

  /** Also removes what the previous attempt has left. */
  void copySideFiles(Path workingFolder) throws IOException {
    if (workingFolder.equals(folder)) {
      return;
    }
    try (Stream<Path> left = Files.list(workingFolder)) {
      for (Path file : left.toList()) {
        Folders.remove(file);
      }
    }
    for (String original : spec.options().files()) {
      String name = JobOptions.nameOf(original);
      Files.copy(folder.resolve(SIDE_FILES).resolve(name), workingFolder.resolve(name));
    }
  }

  void removeWorkingFolder(Path workingFolder) {
    try {
      if (!workingFolder.equals(folder)) {
        Folders.remove(workingFolder);
      }
    } catch (IOException e) {
      LOG.warn("Cannot remove {}, will try again when its job ends", workingFolder, e);
    }
  }

  private InputStream open(String original) throws IOException, JobRefusedException {
    Optional<ObjectPlace> place = ObjectPlace.of(original);
    if (place.isPresent()) {
      TaskObjects.Owned found = objects.find(place.get()).orElseThrow(() -> JobRefusedException.invalid("there is no object " + original));
      return objects.read(found.object(), 0);
    }
    Path file = Path.of(original);
    if (!Files.isRegularFile(file) || !Files.isReadable(file)) {
      throw JobRefusedException.invalid("there is no readable file %s".formatted(file));
    }
    return Files.newInputStream(file);
  }

  /** Returns a copy of a library that is an entry of another jar. */
  synchronized Path unpack(Path jar, String entry) throws IOException {
    Path copy = folder.resolve(Path.of(entry).getFileName());
    if (!Files.exists(copy)) {
      Path next = folder.resolve("library.next");
      try (ZipFile entries = new ZipFile(jar.toFile())) {
        Files.copy(entries.getInputStream(entries.getEntry(entry)), next, StandardCopyOption.REPLACE_EXISTING);
      }
      Files.move(next, copy, StandardCopyOption.ATOMIC_MOVE);
    }
    return copy;
  }
}
