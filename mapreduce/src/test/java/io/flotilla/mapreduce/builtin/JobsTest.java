package io.flotilla.mapreduce.builtin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.mapreduce.api.Bytes;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobsTest {
  /** Cannot be instantiated. */
  public abstract static class AbstractJob extends LineCount {}

  /** Its constructor is not public. */
  public static final class HiddenConstructor extends LineCount {
    HiddenConstructor() {}
  }

  /** Throws an exception in its constructor. */
  public static final class Thrower extends LineCount {
    public Thrower() {
      throw new IllegalStateException("not today");
    }
  }

  /** Throws an exception when its class is initialized. */
  public static final class BadConstant extends LineCount {
    static final int LIMIT = Integer.parseInt("many");
  }

  /** Throws an unexpected exception when it reads its parameters. */
  public static final class BadParams extends LineCount {
    @Override
    public void configure(SortedMap<String, String> params) {
      throw new NullPointerException("where is it");
    }
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource(delimiter = '|', value = {
      "com.example.Missing | class com.example.Missing is not in /jobs.jar",
      "java.lang.String    | class java.lang.String is not a job: it does not implement io.flotilla.mapreduce.api.Job",
      "io.flotilla.mapreduce.api.Job | must be public and neither abstract nor an interface",
      "io.flotilla.mapreduce.builtin.JobsTest$AbstractJob | must be public and neither abstract nor an interface",
      "io.flotilla.mapreduce.builtin.JobsTest$HiddenConstructor | has no public constructor without arguments",
      "io.flotilla.mapreduce.builtin.JobsTest$Thrower | the constructor of class io.flotilla.mapreduce.builtin.JobsTest$Thrower fails: "
          + "java.lang.IllegalStateException: not today",
      "io.flotilla.mapreduce.builtin.JobsTest$BadConstant | caused by java.lang.NumberFormatException",
      "io.flotilla.mapreduce.builtin.JobsTest$BadParams | failed to read its parameters: java.lang.NullPointerException: where is it"})
  void aClassThatIsNotAJobIsRefused(String name, String message) {
    JobSpec spec = new JobSpec(name, List.of(), "/out", 1, Collections.emptySortedMap(), Optional.of("/jobs.jar"));
    assertThatThrownBy(() -> Jobs.load(spec, getClass().getClassLoader()))
        .isInstanceOf(JobRefusedException.class).hasMessageContaining(message);
  }

  @Test
  void aJobClassIsInstantiated() throws Exception {
    JobSpec spec = new JobSpec(WordCount.class.getName(), List.of(), "/out", 1, Collections.emptySortedMap(), Optional.of("/jobs.jar"));
    assertThat(Jobs.load(spec, getClass().getClassLoader())).isInstanceOf(WordCount.class);
  }

  @ParameterizedTest(name = "seed {0}")
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void wordsAreTheSameAsWithARegularExpression(long seed) {
    Random random = new Random(seed);
    String alphabet = "aZz '-_09\u00E9\u00DF\u0130\u4E2D\u00AA\u2160\u0301\uD835\uDC00\uFFFD\uD83D\uDE00@[`{";
    for (int i = 0; i < 500; i++) {
      StringBuilder text = new StringBuilder();
      for (int length = random.nextInt(12); length > 0; length--) {
        text.append(alphabet.charAt(random.nextInt(alphabet.length())));
      }
      byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
      for (int damage = random.nextInt(3); damage > 0 && bytes.length > 0; damage--) {
        bytes[random.nextInt(bytes.length)] = (byte) random.nextInt(256);
      }
      assertThat(words(bytes)).as("%s", new String(bytes, StandardCharsets.ISO_8859_1)).isEqualTo(reference(bytes));
    }
  }

  private static List<String> words(byte[] bytes) {
    Words words = new Words();
    words.read(new Bytes().set(bytes, 0, bytes.length));
    List<String> found = new ArrayList<>();
    while (words.next()) {
      found.add(words.word().toString());
    }
    return found;
  }

  private static List<String> reference(byte[] bytes) {
    return Pattern.compile("\\p{L}[\\p{L}\\p{M}]*").matcher(new String(bytes, StandardCharsets.UTF_8)).results()
        .map(match -> Normalizer.normalize(match.group(), Normalizer.Form.NFC)).toList();
  }
}
