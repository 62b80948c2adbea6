package io.flotilla.mapreduce.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.flotilla.mapreduce.builtin.Jobs;
import io.flotilla.mapreduce.engine.LocalJobProbe;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TestSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** No input is read twice, and a job reads neither its own output nor the unfinished output of others. */
class InputOverlapTest {
  private final MemoryStore memory = new MemoryStore();
  private final RecordStore store = new RecordStore(memory);

  @TempDir
  private Path folder;

  private JobPlan plan(String output, String... input) throws IOException, JobRefusedException {
    store.putIfAbsent("docs/a/1", new byte[0]);
    MapReduceSettings settings = TestSettings.with();
    return new FileJobPlanner(settings, new LocalJobProbe(settings, Optional.of(store), Jobs::builtIn), Optional.of(store), memory)
        .plan(new JobSpec("wordcount", List.of(input), output, 1, new TreeMap<>(), Optional.empty()), 1);
  }

  private List<String> filesOf(String... globs) throws IOException, JobRefusedException {
    return plan("kv:out/", Stream.of(globs).map(glob -> folder + "/" + glob).toArray(String[]::new)).splits().stream()
        .flatMap(split -> split.ranges().stream()).filter(InputRange.FileRange.class::isInstance)
        .map(range -> folder.relativize(Path.of(((InputRange.FileRange) range).path())).toString()).toList();
  }

  private void create(String... names) throws IOException {
    for (String name : names) {
      Files.createDirectories(folder.resolve(name).getParent());
      Files.writeString(folder.resolve(name), "word\n");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv:docs/", "kv:"})
  void anOutputWithinTheInputIsRefused(String input) {
    assertThatThrownBy(() -> plan("kv:docs/counts/", input)).hasMessageContainingAll("kv:docs/counts/", "must not be part of the input");
  }

  @Test
  void aClosedFolderThatMayHaveMatchesIsNotLeftOut() throws Exception {
    Files.writeString(Files.createDirectories(folder.resolve("logs/open")).resolve("a.txt"), "a");
    Path closed = Files.createDirectory(folder.resolve("logs/closed"), PosixFilePermissions.asFileAttribute(Set.of()));
    assumeFalse(Files.isReadable(closed), "root can read every folder");

    assertThatThrownBy(() -> plan("kv:out/", folder + "/logs/*/*.txt")).hasMessageContaining(closed.toString());
    assertThat(plan("kv:out/", folder + "/logs/o*/*.txt").splits()).isNotEmpty();
  }

  @Test
  void keysThatTwoInputsNameAreReadOnce() throws Exception {
    assertThat(plan("kv:out/", "kv:docs/a", "kv:docs/", "kv:docs/").splits()).isEqualTo(plan("kv:out/", "kv:docs/").splits());
  }

  @Test
  void aFolderWithTwoNamesIsReadOnce() throws Exception {
    create("monday/log");
    Files.createSymbolicLink(folder.resolve("latest"), folder.resolve("monday"));
    assertThat(filesOf("latest/*", "monday/*")).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"**, _mine part-0", "*/*/*, ''", "_temporary/**, _temporary/0/part-0", "**/_SUCCESS, _SUCCESS"})
  void leftoversAreReadOnlyByName(String glob, String files) throws Exception {
    create("part-0", "_mine", "_SUCCESS", "_temporary/0/part-0", "__magic_job-1/a/part-0", "_started_12", "_committed_12",
        "day_$folder$", "_spark_metadata/0");
    if (files.isEmpty()) {
      assertThatThrownBy(() -> filesOf(glob)).hasMessageContainingAll("no file matches", "_temporary");
    } else {
      assertThat(filesOf(glob)).containsExactly(files.split(" "));
    }
  }
}
