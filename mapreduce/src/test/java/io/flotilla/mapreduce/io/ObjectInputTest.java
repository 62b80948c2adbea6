package io.flotilla.mapreduce.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.mapreduce.engine.LocalCluster;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.TestSettings;
import io.flotilla.mapreduce.objects.BulkInput;
import io.flotilla.mapreduce.objects.ObjectException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ObjectInputTest {
  private Path folder;
  private LocalCluster cluster;

  @BeforeEach
  void start(@TempDir Path temporary) throws IOException {
    folder = temporary;
    cluster = new LocalCluster(TestSettings.with("split-size { min = 64 KiB, max = 64 KiB }"), folder, 3, 1, new MemoryStore());
    String numbers = new Random(1).ints(10_000).mapToObj(number -> Integer.toString(number, 36)).collect(Collectors.joining("\n"));
    store("in/numbers.txt", numbers.getBytes(StandardCharsets.UTF_8));
    for (String empty : List.of("in/empty.txt", "in/.hidden.txt", "in/deep/a[1].txt")) {
      store(empty, new byte[0]);
    }
    cluster.objects().put("s3://b/in/", new byte[0]);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void wildcardsSkipTheLeftoversOfCommitters() throws Exception {
    for (String name : List.of("old/part-0", "old/_temporary/0/part-0", "old/_SUCCESS")) {
      store(name, "word".getBytes(StandardCharsets.UTF_8));
    }
    assertThat(cluster.run("job-1", spec("wordcount", "s3://b/old/**", "s3://b/out")).counters().values())
        .containsEntry(Counters.MAP_INPUT_RECORDS, 1L).containsEntry(Counters.IGNORED_FILES, 2L);
  }

  @ParameterizedTest
  @ValueSource(strings = {"wordcount", "sort"})
  void eachPartHasTheSameBytesAsWithFiles(String job) throws Exception {
    for (String name : List.of("bom.txt", "crlf.txt", "utf-16.txt", "text.bz2", "text.xz", "text.zst", "two-members.txt.gz")) {
      store("in/" + name, resource(name));
    }
    cluster.run("job-1", spec(job, folder + "/in/**", folder + "/out"));
    cluster.run("job-2", spec(job, "s3://b/in/**", "s3://b/out"));
    assertThat(cluster.objects().contentsOf("s3://b/out/")).hasSize(4).allSatisfy((name, text) ->
        assertThat(folder.resolve("out").resolve(name)).hasBinaryContent(text.getBytes(StandardCharsets.UTF_8)));
  }

  @Test
  void aSplitCombinesOnlyBytesOfTheSameNodes() throws Exception {
    LocalCluster.Done done = cluster.run("job-1", spec("wordcount", "s3://b/in/numbers.txt", "s3://b/out"));
    List<InputSplit> splits = done.plan().splits();
    assertThat(splits).allSatisfy(split -> assertThat(split.bytesByNode().values()).containsExactly(split.objectBytes()));
    assertThat(done.counters().get(Counters.MAP_OBJECT_BYTES)).isEqualTo(Files.size(folder.resolve("in/numbers.txt")));
    assertThat(done.counters().get(Counters.MAP_LOCAL_BYTES)).isPositive().isLessThan(done.counters().get(Counters.MAP_OBJECT_BYTES));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "in/*             | in/empty.txt in/numbers.txt",
      "**/{a,e}*.txt    | in/deep/a[1].txt in/empty.txt",
      "in/.*            | in/.hidden.txt",
      "in/deep/a[1].txt | in/deep/a[1].txt",
      "in/deep/a\\[*    | in/deep/a[1].txt"})
  void globsWorkAsInTheShell(String glob, String keys) throws Exception {
    ObjectPlace place = new ObjectPlace("b", glob);
    assertThat(new ObjectGlobs(cluster.objects(), new Leftovers(), new InputTally(new Semaphore(1))).find(List.of(place, place)))
        .map(layout -> layout.object().place().key()).containsExactly(keys.split(" "));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "s3://b/in    | s3://b/out   | the input s3://b/in is a folder; name the objects in it, as in s3://b/in/*",
      "s3://b       | s3://b/out   | as in s3://b/*",
      "s3://b/i     | s3://b/out   | no object matches the input \"s3://b/i\"",
      "s3://b/in/[a | s3://b/out   | the input \"s3://b/in/[a\" is not a valid glob",
      "s3://b/*     | s3://b/out   | the input s3://b/a.zip is",
      "s3://b/in/*  | s3://b/a.zip | the output s3://b/a.zip exists already",
      "s3://b/in/*  | s3://b       | the output s3://b/ exists already"})
  void aJobThatCannotWorkIsRefused(String input, String output, String message) throws IOException {
    store("a.zip", resource("text.zip"));
    assertThatThrownBy(() -> cluster.run("job-1", spec("sort", input, output))).isInstanceOf(JobRefusedException.class)
        .hasMessageContaining(message);
  }

  @ParameterizedTest
  @ValueSource(strings = {"text.bz2", "text.xz", "text.zst", "two-members.txt.gz"})
  void aFailureOfTheStoreIsNotBlamedOnCompressedBytes(String name) throws IOException {
    ObjectException failure = new ObjectException("no node answers", false);
    InputStream failing = new BulkInput() {
      @Override
      public int read(byte[] into, int offset, int length) throws IOException {
        throw failure;
      }
    };
    Stream<InputStream> members = Collections.nCopies(50, resource(name)).stream().map(ByteArrayInputStream::new);
    InputStream stored = new SequenceInputStream(Collections.enumeration(Stream.concat(members, Stream.of(failing)).toList()));
    assertThatThrownBy(() -> TextStream.of(name, stored, new Decompressors(folder, 72 * 1024)).bytes().readAllBytes()).isSameAs(failure);
  }

  @Test
  void anyPlaceIsParsedAsItWasPrinted() {
    Random random = new Random(1);
    for (int round = 0; round < 1_000; round++) {
      String key = random.ints(random.nextInt(8), 0, 10).mapToObj(i -> "a/:\nä*?[{\\".substring(i, i + 1)).collect(Collectors.joining());
      ObjectPlace place = new ObjectPlace("b", key);
      assertThat(ObjectPlace.of(place.toString())).contains(place);
      assertThat(key).startsWith(place.beforeWildcards().key());
      assertThat(place.beforeWildcards().key()).doesNotContain("*", "?", "[", "{", "\\");
    }
  }

  private void store(String key, byte[] bytes) throws IOException {
    Files.createDirectories(folder.resolve(key).getParent());
    Files.write(folder.resolve(key), bytes);
    cluster.objects().put("s3://b/" + key, bytes);
  }

  private static byte[] resource(String name) throws IOException {
    try (InputStream in = ObjectInputTest.class.getResourceAsStream("/inputs/" + name)) {
      return in.readAllBytes();
    }
  }

  private static JobSpec spec(String job, String input, String output) {
    return new JobSpec(job, List.of(input), output, 3, new TreeMap<>(), Optional.empty());
  }
}
