package io.flotilla.mapreduce.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.objects.NodeObjects;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.JarOutputStream;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChildCommandTest {
  @TempDir
  private Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"jar:nested:%s/!BOOT-INF/lib/a.jar!/", "jar:file:%s!/BOOT-INF/lib/a.jar!/"})
  void aLibraryWithinAnApplicationIsUnpacked(String location) throws IOException {
    Path application = folder.resolve("my application.jar");
    try (JarOutputStream entries = new JarOutputStream(Files.newOutputStream(application))) {
      entries.putNextEntry(new ZipEntry("BOOT-INF/lib/a.jar"));
      entries.write('x');
    }
    JobFiles files = new JobFiles(folder, new JobSpec("sort", List.of(), "/out", 1, new TreeMap<>(), Optional.empty()), NodeObjects.OFF);
    assertThat(ChildCommand.pathOf(URI.create(location.formatted(application.toUri().getRawPath())), files)).hasContent("x");
  }
}
