package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.objects.TaskObjects;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.zip.ZipFile;

/**
 * This node's copies of the files that a job's children need. Without copies, a running JVM could fail if an original is replaced.
 * The methods block. Thread-safe.
 */
final class JobFiles {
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
    isFetched = true;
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
