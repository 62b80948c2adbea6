package io.flotilla.mapreduce.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.flotilla.kv.Key;
import io.flotilla.kv.KeySizes;
import io.flotilla.kv.RangeSize;
import io.flotilla.mapreduce.builtin.Jobs;
import io.flotilla.mapreduce.engine.LocalJobProbe;
import io.flotilla.mapreduce.job.InputRange;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TestSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FileJobPlannerTest {
  @TempDir
  private Path folder;
  private final MemoryStore memory = new MemoryStore();
  private final RecordStore store = new RecordStore(memory);
  private final InputTally tally = new InputTally(new Semaphore(1));
  private FileJobPlanner planner;

  @BeforeEach
  void createInput() throws IOException {
    for (String name : List.of("in/a.txt", "in/b.txt", "in/c.log", "in/deep/d.txt", "in/deep/er/e.txt", "in/[odd].txt",
        "in/.a.txt.swp", "in/.old/f.txt", "days/08", "days/9", "days/10", "days/11")) {
      Files.createDirectories(folder.resolve(name).getParent());
      Files.writeString(folder.resolve(name), name + "\n");
    }
    MapReduceSettings settings = TestSettings.with();
    planner = new FileJobPlanner(settings, new LocalJobProbe(settings, Optional.of(store), Jobs::builtIn), Optional.of(store), memory);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(delimiter = '|', value = {
      "in/a.txt          | a.txt",
      "in/*.txt          | [odd].txt a.txt b.txt",
      "in/?.{txt,log}    | a.txt b.txt c.log",
      "in/**.txt         | [odd].txt a.txt b.txt d.txt e.txt",
      "in/**/*.txt       | [odd].txt a.txt b.txt d.txt e.txt",
      "in/**/er/**/e.txt | e.txt",
      "in/*              | [odd].txt a.txt b.txt c.log",
      "in/.*             | .a.txt.swp",
      "in/.old/*         | f.txt",
      "in/*/../a.txt     | a.txt",
      "in/[!a].*         | b.txt c.log",
      "in/[^a-b].*       | c.log",
      "in/[[:alpha:]].log | c.log",
      "in//./{a,{b,c}}.* | a.txt b.txt c.log",
      "days/{08..10}     | 08 10",
      "in/*/[d-f].txt    | d.txt",
      "in/deep/../a.txt  | a.txt",
      "in/\\[odd].txt    | [odd].txt",
      "**/e.txt          | e.txt"})
  void aGlobMatchesFiles(String glob, String names) throws Exception {
    List<Globs.InputFile> files = Globs.find(List.of(folder + "/" + glob), new Leftovers(), tally);
    assertThat(files.stream().map(file -> Path.of(file.path()).getFileName().toString())).containsExactly(names.split(" "));
  }

  @ParameterizedTest
  @CsvSource({"stream, mapper", "wordcount, mapper", "wordcount, files"})
  void anOlderNodeCannotPassOnCodeAsAParameter(String job, String option) {
    JobSpec spec = new JobSpec(job, List.of(folder + "/in/*"), folder + "/out", 1, new TreeMap<>(Map.of(JobOptions.MARK + option, "/bin/cat")),
        Optional.empty());
    assertThatThrownBy(() -> planner.plan(spec, 1)).isInstanceOf(JobRefusedException.class).hasMessageContaining("submit it again");
  }

  @Test
  void aRandomGlobIsRefusedOrNeverMatchesAHiddenNameByAWildcard() {
    Random random = new Random(1);
    String alphabet = "**??[]{},!^-\\/a1:";
    int valid = 0;
    for (int run = 0; run < 20_000; run++) {
      String glob = "/" + random.ints(random.nextInt(9), 0, alphabet.length()).mapToObj(i -> alphabet.substring(i, i + 1)).collect(Collectors.joining());
      try {
        GlobPattern pattern = GlobPattern.of(glob);
        assertThat(List.of("/.a", "/a/.a", "/.a/a")).as(glob).noneMatch(pattern::matches);
        valid++;
      } catch (PatternSyntaxException refused) {
        assertThat(refused.getDescription()).isNotEmpty();
      }
    }
    assertThat(valid).isGreaterThan(5_000);
  }

  @Test
  void aGlobThatNeedsBacktrackingOrDeepRecursionIsMatched() throws Exception {
    Files.writeString(folder.resolve("a".repeat(60)), "text");
    assertThat(planner.plan(spec("wordcount", folder + "/" + "{1,}".repeat(4_000) + "a*", folder + "/out", 1), 1).splits()).hasSize(1);
    assertThatThrownBy(() -> planner.plan(spec("wordcount", folder + "/" + "*a".repeat(13) + "*b", folder + "/out", 1), 1))
        .hasMessageContaining("no file matches");
  }

  @Test
  void aFileIsNotCutIntoMoreSplitsThanAJobMayHave() throws IOException {
    Files.writeString(folder.resolve("large"), "line\n".repeat(5_000));
    MapReduceSettings settings = TestSettings.with("split-size.min = 1", "split-size.max = 1");
    planner = new FileJobPlanner(settings, new LocalJobProbe(settings, Optional.of(store), Jobs::builtIn), Optional.of(store), memory);

    assertThatThrownBy(() -> planner.plan(spec("wordcount", folder + "/large", folder + "/out", 1), 1))
        .hasMessageContaining("25000 bytes would need more than 20000 map tasks");
  }

  @Test
  void longNamesReachTheirLimitBeforeTheNumberOfFilesDoes() {
    Semaphore largePlanning = new Semaphore(1);
    try (InputTally large = new InputTally(largePlanning)) {
      String name = "€".repeat((int) (PlanLimits.MAX_NAME_BYTES / 30));
      IntStream.range(0, 18).forEach(file -> large.add(name + file / 2));
      assertThat(largePlanning.availablePermits()).isZero();
      assertThatThrownBy(() -> large.add(name + "x".repeat(30))).hasMessageContaining(PlanLimits.MAX_NAME_BYTES + " bytes in the names");
    }
    assertThat(largePlanning.availablePermits()).isOne();
  }

  @Test
  void anInterruptEndsTheSearchForFiles() {
    Thread.currentThread().interrupt();
    try {
      assertThatThrownBy(() -> planner.plan(spec("wordcount", folder + "/in/**", folder + "/out", 1), 1)).hasMessageContaining("cancelled");
    } finally {
      Thread.interrupted();
    }
  }

  @Test
  void aFolderThatALinkAlsoLeadsToIsReadOnce() throws Exception {
    List<Globs.InputFile> before = Globs.find(List.of(folder + "/in/**/*.txt"), new Leftovers(), tally);
    Files.createSymbolicLink(folder.resolve("in/a-link"), Path.of(Globs.find(List.of(folder + "/in/*/d.txt"), new Leftovers(), tally).getFirst().path()).getParent());

    assertThat(Globs.find(List.of(folder + "/in/**/*.txt"), new Leftovers(), tally)).extracting(file -> Path.of(file.path()).getFileName())
        .containsExactlyInAnyOrderElementsOf(before.stream().map(file -> Path.of(file.path()).getFileName()).toList());
  }

  @Test
  void aFileThatSeveralGlobsMatchIsReadOnce() throws Exception {
    assertThat(Globs.find(List.of(folder + "/in/a*", folder + "/in/*.txt", folder + "/in/a.txt"), new Leftovers(), tally)).hasSize(3);
  }

  @ParameterizedTest(name = "{0} of {1} to {2}, {3} reducers, {4}: {6}")
  @CsvSource(delimiter = '|', value = {
      "wordcount | DIR/in/*.md  | DIR/out    | 1     |     | INVALID  | no file matches the input \"DIR/in/*.md\"",
      "wordcount | DIR/none     | DIR/out    | 1     |     | INVALID  | no file matches the input \"DIR/none\"",
      "wordcount | in/*.txt     | DIR/out    | 1     |     | INVALID  | the input \"in/*.txt\" must be an absolute path",
      "wordcount | DIR/in       | DIR/out    | 1     |     | INVALID  | the input DIR/in is a folder; name the files in it, as in DIR/in/*",
      "wordcount | DIR/in/{a    | DIR/out    | 1     |     | INVALID  | the input \"DIR/in/{a\" is not a valid glob",
      "wordcount | DIR/in/*.txt | DIR/in     | 1     |     | CONFLICT | the output DIR/in exists already",
      "wordcount | DIR/in/*.txt | DIR/in/a.txt | 1   |     | CONFLICT | the output DIR/in/a.txt exists already",
      "wordcount | DIR/in/*.txt | out        | 1     |     | INVALID  | the output \"out\" is neither an absolute path nor kv:PREFIX",
      "wordcount | DIR/in/*.txt | /          | 1     |     | CONFLICT | exists",
      "wordcount | DIR/in/*.txt | DIR/out    | -1    |     | INVALID  | reducers = -1: must be from 1 to 10000",
      "wordcount | DIR/in/*.txt | DIR/out    | 10001 |     | INVALID  | reducers = 10001",
      "wordcunt  | DIR/in/*.txt | DIR/out    | 1     |     | INVALID  | no built-in job \"wordcunt\": must be one of grep, index, sort, wordcount",
      "grep      | DIR/in/*.txt | DIR/out    | 1     |     | INVALID  | job grep: missing parameter \"pattern\"",
      "grep      | DIR/in/*.txt | DIR/out    | 1     | pattern=a( | INVALID | job grep: the parameter \"pattern\" is not a Java regular expression: "
          + "Unclosed group",
      "grep      | DIR/in/*.txt | DIR/out    | 1     | patern=a | INVALID | unknown parameter \"patern\": must be pattern",
      "sort      | DIR/in/*.txt | DIR/out    | 1     | by=size | INVALID | unknown parameter \"by\": the job has no parameters",
      "wordcount | kv:none/     | DIR/out    | 1     |     | INVALID  | no key of the store matches the input \"kv:none/\"",
      "wordcount | DIR/in/*.txt | kv:taken/  | 1     |     | CONFLICT | keys that begin with \"taken/\" already"})
  void anInvalidJobIsRefusedWithTheValueAndTheRule(String job, String input, String output, int reducers, String param,
      JobRefusedException.Reason reason, String message) {
    memory.set("taken/x", "y");
    Map<String, String> params = param == null ? Map.of() : Map.of(param.split("=", 2)[0], param.split("=", 2)[1]);
    JobSpec spec = new JobSpec(job, List.of(input.replace("DIR", folder.toString())), output.replace("DIR", folder.toString()), reducers,
        new TreeMap<>(params), Optional.empty());
    JobRefusedException refused = catchThrowableOfType(JobRefusedException.class, () -> planner.plan(spec, 2));
    if (output.equals("/")) {
      assertThat(refused).hasMessageContaining("folder of its own");
    } else {
      assertThat(refused).hasMessageContaining(message.replace("DIR", folder.toString()));
      assertThat(refused.reason()).isEqualTo(reason);
    }
  }

  @Test
  void aSampleGivesSortedBoundariesOfEqualParts() throws Exception {
    StringBuilder lines = new StringBuilder();
    for (int i = 0; i < 50_000; i++) {
      lines.append("%05d%n".formatted(i * 7919L % 50_000));
    }
    Files.writeString(folder.resolve("in/many"), lines);
    JobPlan plan = planner.plan(spec("sort", folder + "/in/many", folder + "/out", 4), 2);
    List<String> boundaries = plan.boundaries().stream().map(key -> new String(key, StandardCharsets.UTF_8)).toList();
    assertThat(boundaries).hasSize(3).isSorted();
    for (int i = 0; i < 3; i++) {
      assertThat(Integer.parseInt(boundaries.get(i))).isBetween(12_500 * (i + 1) - 1_500, 12_500 * (i + 1) + 1_500);
    }
  }

  @Test
  void theKeysOfTheStoreAreDividedIntoAdjacentRanges() throws Exception {
    for (int i = 0; i < 200; i++) {
      memory.set("in/%03d".formatted(i), "x".repeat(10_000));
    }
    List<InputRange> ranges = planner.plan(spec("wordcount", "kv:in/", folder + "/out", 1), 4).splits().stream()
        .flatMap(split -> split.ranges().stream()).toList();
    assertThat(ranges).hasSize(4);
    String next = "in/";
    for (InputRange range : ranges) {
      InputRange.KeyRange keys = (InputRange.KeyRange) range;
      assertThat(keys.firstKey()).isEqualTo(next);
      next = keys.beforeKey();
    }
    assertThat(next).isEqualTo("in0");
  }

  /** The estimates are of no keys, of keys that were deleted, and of a middle that is not in the range. */
  @ParameterizedTest
  @CsvSource({"0, 0,", "0, 100000000,", "9, 100000000, in/", "9, 100000000, zzz"})
  void aWrongEstimateDoesNotDecideWhichKeysAreRead(long keys, long sizeBytes, String middle) throws Exception {
    memory.set("in/a", "x");
    RangeSize estimate = new RangeSize(keys, sizeBytes, Optional.ofNullable(middle).map(Key::of));
    MapReduceSettings settings = TestSettings.with();
    planner = new FileJobPlanner(settings, new LocalJobProbe(settings, Optional.of(store), Jobs::builtIn), Optional.of(store),
        range -> CompletableFuture.completedFuture(List.of(new KeySizes.Part(range, estimate))));

    assertThat(planner.plan(spec("wordcount", "kv:in/", folder + "/out", 1), 4).splits())
        .containsExactly(new InputSplit(List.of(new InputRange.KeyRange("in/", "in0"))));
    assertThatThrownBy(() -> planner.plan(spec("wordcount", "kv:none/", folder + "/out", 1), 4)).hasMessageContaining("no key");
  }

  @Test
  void anOutputFolderBelongsToOneJobAndIsEitherCompleteOrRemoved() throws Exception {
    JobSpec spec = spec("wordcount", folder + "/in/a.txt", folder + "/new/out", 1);
    Path out = folder.resolve("new/out");
    planner.prepareOutput("job1", spec);
    planner.prepareOutput("job1", spec);
    assertThatThrownBy(() -> planner.prepareOutput("job2", spec)).isInstanceOf(JobRefusedException.class).hasMessageContaining("exists already");
    planner.abortOutput("job2", spec);
    assertThat(out).isDirectory();
    Files.writeString(out.resolve("part-r-00000"), "x");
    planner.abortOutput("job1", spec);
    planner.abortOutput("job1", spec);
    assertThat(folder.resolve("new")).isEmptyDirectory();

    planner.prepareOutput("job3", spec);
    planner.commitOutput("job3", spec);
    planner.commitOutput("job3", spec);
    planner.abortOutput("job3", spec);
    assertThat(out.toFile().list()).containsExactly("_SUCCESS");
  }

  @Test
  void outputKeysInTheStoreBelongToOneJobUntilItEnds() throws Exception {
    JobSpec spec = spec("wordcount", folder + "/in/a.txt", "kv:out/", 1);
    planner.prepareOutput("job1", spec);
    memory.set("out/a", "1");
    planner.prepareOutput("job1", spec);
    assertThatThrownBy(() -> planner.prepareOutput("job2", spec)).isInstanceOf(JobRefusedException.class);
    planner.abortOutput("job2", spec);
    assertThat(memory.contents()).containsKeys("out/_temporary", "out/a");
    planner.abortOutput("job1", spec);
    assertThat(memory.contents()).as("another client's key stays").containsOnlyKeys("out/a");
    memory.delete("out/a");

    planner.prepareOutput("job3", spec);
    memory.set("out/a", "1");
    planner.commitOutput("job3", spec);
    planner.commitOutput("job3", spec);
    planner.abortOutput("job3", spec);
    assertThat(memory.contents()).containsOnlyKeys("out/a");
  }

  private static JobSpec spec(String job, String input, String output, int reducers) {
    return new JobSpec(job, List.of(input), output, reducers, Collections.emptySortedMap(), Optional.empty());
  }
}
