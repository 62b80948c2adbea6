package io.flotilla.mapreduce.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.mapreduce.api.Bytes;
import io.flotilla.mapreduce.api.InputFormat;
import io.flotilla.mapreduce.builtin.Jobs;
import io.flotilla.mapreduce.engine.LocalJobProbe;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.TestSettings;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as people save them. Unless its name says otherwise, each has the same three lines. */
class InputFilesTest {
  private static final Path INPUTS = Path.of("src/test/resources/inputs").toAbsolutePath();
  private static final MapReduceSettings TINY_SPLITS = TestSettings.with("split-size.min = 5", "split-size.max = 5");

  @TempDir
  private Path folder;
  private long malformed;

  @ParameterizedTest
  @ValueSource(strings = {"plain.txt", "bom.txt", "crlf.txt", "lone-cr.txt", "utf-16.txt", "two-members.txt.gz", "text.bz2", "text.xz", "text.zst",
      "long-window.zst", "dictionary-128m.xz"})
  void theLinesAreTheSameInEveryForm(String name) throws Exception {
    assertThat(linesOf(INPUTS.resolve(name))).containsExactly("pear tree", "apple pie", "pear jam");
    assertThat(malformed).isZero();
  }

  @ParameterizedTest
  @ValueSource(strings = {"text.bz2", "text.xz", "text.zst"})
  void allMembersOfAFileAreRead(String name) throws Exception {
    Path twice = Files.copy(INPUTS.resolve(name), folder.resolve(name));
    Files.write(twice, Files.readAllBytes(twice), StandardOpenOption.APPEND);

    assertThat(linesOf(twice)).hasSize(6);
  }

  /** Tapes and block devices pad a file. */
  @ParameterizedTest
  @ValueSource(strings = {"two-members.txt.gz", "text.bz2", "text.xz"})
  void zerosAfterTheLastMemberAreSkippedButOtherBytesAreNot(String name) throws Exception {
    Path padded = Files.copy(INPUTS.resolve(name), folder.resolve(name));
    Files.write(padded, new byte[100_000], StandardOpenOption.APPEND);
    assertThat(linesOf(padded)).containsExactly("pear tree", "apple pie", "pear jam");

    Files.writeString(padded, "another line\n", StandardOpenOption.APPEND);
    assertThatThrownBy(() -> linesOf(padded)).hasMessageContaining("damaged");
  }

  @Test
  void theSkippableFramesOfZstdAreSkipped() throws Exception {
    String skippable = "502a4d180200000000ff";
    String frame = HexFormat.of().formatHex(Files.readAllBytes(INPUTS.resolve("text.zst")));
    Path file = Files.write(folder.resolve("frames"), HexFormat.of().parseHex(skippable + frame + skippable + frame + skippable));

    assertThat(linesOf(file)).hasSize(6);
  }

  @Test
  void aDictionaryThatIsTooLargeIsRefusedWithTheSetting() {
    assertThatThrownBy(() -> linesOf(INPUTS.resolve("dictionary-256m.xz"))).isInstanceOf(UnreadableInputException.class)
        .hasMessageContainingAll("dictionary-256m.xz", "257 MiB", "192 MiB", "flotilla.mapreduce.child.heap").hasMessageNotContaining("damaged");
  }

  @ParameterizedTest
  @ValueSource(strings = {"Obj\001name\001size", "LZIP\001name\001size", "PAR1\025name", "SEQ\004name\004size", "ORC\001name", "BZh9 a"})
  void textMayBeginWithTheMagicWordOfAnotherFormat(String line) throws Exception {
    assertThat(linesOf(Files.writeString(folder.resolve("text"), line))).containsExactly(line);
  }

  @ParameterizedTest
  @CsvSource({"4f626a0104166176726f2e736368656d61, Avro", "4c5a4950010c00381a, lzip", "504152311504152015, Parquet"})
  void theMagicWordCountsWithWhatFollowsIt(String digits, String kind) throws IOException {
    Path file = Files.write(folder.resolve("binary"), HexFormat.of().parseHex(digits));
    assertThatThrownBy(() -> linesOf(file)).hasMessageContaining(kind);
  }

  @ParameterizedTest
  @CsvSource({"two-members.txt.gz, gzip", "text.bz2, bzip2", "text.xz, xz", "text.zst, zstd", "utf-16.txt, UTF-16"})
  void aCutOffFileIsRefusedByName(String name, String kind) throws Exception {
    byte[] whole = Files.readAllBytes(INPUTS.resolve(name));
    for (int length : List.of(7, whole.length - 5, whole.length - 1)) {
      Path cut = Files.write(folder.resolve(name), Arrays.copyOf(whole, length));

      assertThatThrownBy(() -> linesOf(cut)).as("%d bytes", length).isInstanceOf(UnreadableInputException.class)
          .hasMessageContainingAll(cut.toString(), kind, "cut off");
    }
  }

  @Test
  void anArchiveIsRefusedByNameEvenIfItIsCompressed() throws Exception {
    Path archive = folder.resolve("books.tar.gz");
    try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(archive))) {
      out.write(("book.txt" + "\0".repeat(249) + "ustar" + "\0".repeat(250)).getBytes(StandardCharsets.US_ASCII));
    }

    assertThatThrownBy(() -> linesOf(archive)).hasMessageContainingAll(archive.toString(), "tar archive");
    assertThatThrownBy(() -> linesOf(INPUTS.resolve("text.zip"))).isInstanceOf(JobRefusedException.class).hasMessageContainingAll("text.zip", "zip archive");
  }

  /** The libraries of Hadoop and ORC have written these files. */
  @ParameterizedTest
  @CsvSource({"hadoop.deflate, zlib", "hadoop.snappy, snappy or lz4", "hadoop.lz4, snappy or lz4", "hadoop.seq, SequenceFile", "hadoop.orc, ORC"})
  void theFormatsOfHadoopAreRefusedByName(String name, String kind) {
    assertThatThrownBy(() -> linesOf(INPUTS.resolve(name))).isInstanceOf(JobRefusedException.class).hasMessageContainingAll(name, kind);
  }

  @Test
  void unknownBinaryFilesAreRefused() throws IOException {
    Random random = new Random(1);
    byte[] noise = new byte[1_000];
    for (int run = 0; run < 100; run++) {
      random.nextBytes(noise);
      Path file = Files.write(folder.resolve("noise"), noise);
      assertThatThrownBy(() -> linesOf(file)).hasMessageContaining(file + " is ");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"ORCL\001Oracle", "SEQ\001name\001size", "x\001y", "x^2", "\033[1mbold\033[0m \033[1mbold\033[0m",
      "one\004two\005three\004four\005five", "name\000another name\000"})
  void textMayHaveControlCharacters(String line) throws Exception {
    assertThat(linesOf(Files.writeString(folder.resolve("text"), line))).containsExactly(line);
  }

  @Test
  void linesThatAreNotUtf8AreCounted() throws Exception {
    assertThat(linesOf(INPUTS.resolve("latin-1.txt"))).hasSize(2);
    assertThat(malformed).isEqualTo(2);
  }

  /** Plans a job, and reads all its splits as the built-in jobs do. */
  private List<String> linesOf(Path file) throws IOException, JobRefusedException {
    FileJobPlanner planner = new FileJobPlanner(TINY_SPLITS, new LocalJobProbe(TINY_SPLITS, Optional.empty(), Jobs::builtIn), Optional.empty(), new MemoryStore());
    JobSpec spec = new JobSpec("sort", List.of(file.toString()), folder.resolve("out").toString(), 1, new TreeMap<>(), Optional.empty());
    List<String> lines = new ArrayList<>();
    for (InputSplit split : planner.plan(spec, 4).splits()) {
      try (RecordReader<Long, Bytes> reader = RecordReader.open(InputFormat.rawLines(), split.ranges(), new Decoding(Optional.empty(), false),
          TINY_SPLITS, Optional.empty())) {
        while (reader.next()) {
          lines.add(reader.value().toString());
        }
        malformed += reader.malformedRecords();
      }
    }
    return lines;
  }
}
