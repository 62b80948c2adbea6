package io.flotilla.mapreduce.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.flotilla.mapreduce.io.MemoryStore;
import io.flotilla.mapreduce.job.Counters;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TestSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares complete runs of the built-in jobs with slow and obvious versions. The buffers are tiny, so that everything is spilled, merged and
 * fetched.
 */
class EngineTest {
  private static final String[] TINY = {"split-size { min = 1 KiB, max = 3 KiB }", "max-record-size = 2000", "sort-buffer = 9 KiB",
      "merge-factor = 3"};

  @TempDir
  private Path folder;
  private final Map<String, String> texts = new TreeMap<>();

  @BeforeEach
  void createInput() throws IOException {
    Files.createDirectories(folder.resolve("in"));
  }

  private void write(long seed) throws IOException {
    Random random = new Random(seed);
    for (int file = 0; file < 5; file++) {
      StringBuilder text = new StringBuilder();
      for (int line = random.nextInt(300); line > 0; line--) {
        for (int word = random.nextInt(8); word > 0; word--) {
          text.append(List.of("the", "The", "gr\u00FCn", "\u4E2D\u6587", "sea-shore", "42nd").get(random.nextInt(6)))
              .append((char) ('a' + random.nextInt(26))).append(' ');
        }
        text.append('\n');
      }
      Path path = Files.writeString(folder.resolve("in/f" + file), text);
      texts.put(path.toString(), text.toString());
    }
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4})
  void wordcountCountsTheSameWordsAsARegularExpression(long seed) throws Exception {
    write(seed);
    SortedMap<String, Long> expected = new TreeMap<>();
    words().forEach(word -> expected.merge(word, 1L, Long::sum));
    Counters counters = run("wordcount", Map.of(), TINY);
    assertThat(counts(output())).isEqualTo(expected);
    assertEachPartIsSorted();
    assertThat(counters.get(Counters.MAP_INPUT_BYTES)).isEqualTo(inputBytes());
    assertThat(counters.get(Counters.MAP_INPUT_RECORDS)).isEqualTo(lines().count());
    assertThat(counters.get(Counters.MAP_OUTPUT_RECORDS)).isEqualTo(words().count());
    assertThat(counters.get(Counters.COMBINE_INPUT_RECORDS)).isGreaterThanOrEqualTo(words().count());
    assertThat(counters.get(Counters.REDUCE_INPUT_GROUPS)).isEqualTo(expected.size());
    assertThat(counters.get(Counters.REDUCE_OUTPUT_RECORDS)).isEqualTo(expected.size());
    assertThat(counters.get(Counters.SHUFFLE_BYTES)).isPositive();
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4})
  void sortWritesAllLinesInOrder(long seed) throws Exception {
    write(seed);
    List<String> expected = new ArrayList<>(lines().toList());
    expected.sort(Comparator.comparing(line -> line.getBytes(StandardCharsets.UTF_8), Arrays::compareUnsigned));
    Counters counters = run("sort", Map.of(), TINY);
    assertThat(output()).isEqualTo(expected);
    assertThat(counters.get(Counters.REDUCE_MERGES)).isPositive();
    assertThat(counters.get(Counters.SPILLS)).as("a merge is not a spill").isZero();
    assertThat(counters.get(Counters.REDUCE_INPUT_RECORDS)).isEqualTo(expected.size());
  }

  @Test
  void grepFindsAnAccentInBothSpellings() throws Exception {
    String decomposed = Normalizer.normalize("café", Normalizer.Form.NFD);
    Path file = Files.write(folder.resolve("in/menu"), List.of("café", decomposed, "cafe"));

    run("grep", Map.of("pattern", "café"), TINY);

    assertThat(output()).containsExactlyInAnyOrder(file + ":0\tcafé", file + ":6\t" + decomposed);
  }

  @Test
  void grepWritesMatchingLinesWithFileAndOffset() throws Exception {
    write(1);
    SortedSet<String> expected = new TreeSet<>();
    Pattern pattern = Pattern.compile("gr.na.*the|^4");
    texts.forEach((path, text) -> {
      int offset = 0;
      for (String line : text.lines().toList()) {
        if (pattern.matcher(line).find()) {
          expected.add(path + ":" + offset + "\t" + line);
        }
        offset += line.getBytes(StandardCharsets.UTF_8).length + 1;
      }
    });
    run("grep", Map.of("pattern", pattern.pattern()), TINY);
    assertThat(new TreeSet<>(output())).isEqualTo(expected).isNotEmpty();
    assertEachPartIsSorted();
  }

  @Test
  void indexWritesTheFilesOfEachWord() throws Exception {
    write(1);
    SortedMap<String, SortedSet<String>> files = new TreeMap<>();
    texts.forEach((path, text) -> wordsOf(text).forEach(word -> files.computeIfAbsent(word, _ -> new TreeSet<>()).add(path)));
    SortedSet<String> expected = new TreeSet<>();
    files.forEach((word, names) -> expected.add("%s\t%d\t%s".formatted(word, names.size(), String.join(",", names))));
    run("index", Map.of(), TINY);
    assertThat(new TreeSet<>(output())).isEqualTo(expected);
  }

  @Test
  void onlyTheOutputRemains() throws Exception {
    write(1);
    run("wordcount", Map.of(), TINY);
    assertThat(folder.resolve("out").toFile().list()).containsExactlyInAnyOrder("_SUCCESS", "part-r-00000", "part-r-00001", "part-r-00002");
    assertTimeoutPreemptively(Duration.ofMinutes(1), () -> { // The nodes remove their files in the background.
      while (Stream.of("n0", "n1").anyMatch(node -> folder.resolve("work").resolve(node).toFile().list().length > 0)) {
        Thread.sleep(10);
      }
    });
  }

  @Test
  void anEmptyInputFileGivesEmptyOutput() throws Exception {
    texts.put(Files.createFile(folder.resolve("in/empty")).toString(), "");
    run("sort", Map.of(), TINY);
    assertThat(output()).isEmpty();
    assertThat(folder.resolve("out/_SUCCESS")).exists();
  }

  @ParameterizedTest(name = "{0} lines that are all the same")
  @ValueSource(ints = {1, 5_000})
  void allRecordsMayHaveTheSameKey(int lines) throws Exception {
    texts.put(Files.writeString(folder.resolve("in/same"), "same line\n".repeat(lines)).toString(), "same line\n".repeat(lines));
    run("sort", Map.of(), TINY);
    assertThat(output()).hasSize(lines).containsOnly("same line");
  }

  @Test
  void theStoreCanBeInputAndOutput() throws Exception {
    MemoryStore memory = new MemoryStore();
    SortedMap<String, String> expected = new TreeMap<>();
    for (int i = 0; i < 30; i++) {
      memory.set("in/" + i, "a b\nb c" + "x".repeat(i));
      memory.set("other/" + i, "not to be read");
      expected.merge("out/c" + "x".repeat(i), "1", String::concat);
    }
    expected.put("out/a", "30");
    expected.put("out/b", "60");
    run(new JobSpec("wordcount", List.of("kv:in/"), "kv:out/", 3, new TreeMap<>(), Optional.empty()), TestSettings.with(TINY), memory);
    SortedMap<String, String> written = new TreeMap<>(memory.contents().tailMap("out/"));
    assertThat(written).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"wordcount", "index", "grep"})
  void aJobThatDecodesTextFailsAtTheFirstLineThatIsNotUtf8(String job) throws IOException {
    Path file = Files.writeString(folder.resolve("latin-1"), "ok\nM\u00f6we\n\u00e4\n", StandardCharsets.ISO_8859_1);
    Map<String, String> params = job.equals("grep") ? Map.of("pattern", "we") : Map.of();
    JobSpec spec = new JobSpec(job, List.of(file.toString()), "kv:out/", 1, new TreeMap<>(params), Optional.empty());

    assertThatThrownBy(() -> run(spec, TestSettings.with(), new MemoryStore()))
        .hasStackTraceContaining("byte 3 of " + file).hasStackTraceContaining("--encoding");
  }

  @Test
  void theEncodingIsThatOfTheFilesWithoutAByteOrderMark() throws Exception {
    Path texts = Files.createDirectory(folder.resolve("texts"));
    String lines = "M\u00f6we\n".repeat(100);
    Files.writeString(texts.resolve("latin-1"), lines, StandardCharsets.ISO_8859_1);
    Files.writeString(texts.resolve("utf-8"), "\ufeff" + lines);
    Files.writeString(texts.resolve("utf-16"), lines, StandardCharsets.UTF_16);
    MemoryStore memory = new MemoryStore();
    SortedMap<String, String> params = new TreeMap<>(Map.of(JobOptions.MARK + "encoding", "ISO-8859-1"));

    run(new JobSpec("wordcount", List.of(texts + "/*"), "kv:out/", 1, params, Optional.empty()),
        TestSettings.with("split-size.min = 200", "split-size.max = 200"), memory);

    assertThat(memory.contents()).isEqualTo(Map.of("out/M\u00f6we", "300"));
  }

  private Counters run(String job, Map<String, String> params, String... settings) throws Exception {
    return run(new JobSpec(job, List.of(folder + "/in/*"), folder + "/out", 3, new TreeMap<>(params), Optional.empty()),
        TestSettings.with(settings), new MemoryStore());
  }

  private Counters run(JobSpec spec, MapReduceSettings settings, MemoryStore store) throws Exception {
    try (LocalCluster cluster = new LocalCluster(settings, folder.resolve("work"), 2, 2, store)) {
      return cluster.run("job1", spec).counters();
    }
  }

  private List<String> output() throws IOException {
    List<String> lines = new ArrayList<>();
    for (int part = 0; part < 3; part++) {
      lines.addAll(part(part));
    }
    return lines;
  }

  private List<String> part(int number) throws IOException {
    return Files.readAllLines(folder.resolve("out/part-r-%05d".formatted(number)));
  }

  private void assertEachPartIsSorted() throws IOException {
    for (int part = 0; part < 3; part++) {
      assertThat(part(part).stream().map(line -> line.substring(0, line.indexOf('\t')).getBytes(StandardCharsets.UTF_8)))
          .isSortedAccordingTo(Arrays::compareUnsigned);
    }
  }

  private static SortedMap<String, Long> counts(List<String> lines) {
    SortedMap<String, Long> counts = new TreeMap<>();
    lines.forEach(line -> counts.put(line.substring(0, line.indexOf('\t')), Long.valueOf(line.substring(line.indexOf('\t') + 1))));
    assertThat(counts).hasSameSizeAs(lines);
    return counts;
  }

  private Stream<String> words() {
    return texts.values().stream().flatMap(EngineTest::wordsOf);
  }

  private static Stream<String> wordsOf(String text) {
    return Pattern.compile("\\p{L}+").matcher(text).results().map(match -> match.group());
  }

  private Stream<String> lines() {
    return texts.values().stream().flatMap(String::lines);
  }

  private long inputBytes() {
    return texts.values().stream().mapToLong(text -> text.getBytes(StandardCharsets.UTF_8).length).sum();
  }
}
