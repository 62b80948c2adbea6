package io.flotilla.mapreduce.io;

import io.flotilla.mapreduce.api.Job;
import io.flotilla.mapreduce.job.JobProbe;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * How a job's lines become UTF-8.
 *
 * @param encoding of the input that has no byte order mark. Empty: UTF-8
 * @param checksRawLines whether even a raw line must be valid
 */
public record Decoding(Optional<Charset> encoding, boolean checksRawLines) {
  private static final String ASCII = IntStream.range(0, 128).mapToObj(Character::toString).collect(Collectors.joining());

  public static Decoding of(Job<?, ?, ?, ?, ?, ?> job, JobSpec spec) {
    return new Decoding(spec.options().encoding().map(Charset::forName), job.decodesText());
  }

  /** Refuses an encoding that the job could not obey. */
  static void check(JobSpec spec, JobProbe.Traits traits) throws JobRefusedException {
    Optional<String> name = spec.options().encoding();
    if (name.isEmpty()) {
      return;
    }
    if (!traits.cutsFiles()) {
      throw JobRefusedException.invalid("job %s reads no lines, so it takes no encoding".formatted(spec.job()));
    }
    if (!extendsAscii(name.get())) {
      throw JobRefusedException.invalid(("encoding = %s: must be one that Java knows and that extends ASCII, such as ISO-8859-1, "
          + "windows-1252 or Shift_JIS; UTF-16 and UTF-32 need a byte order mark instead").formatted(name.get()));
    }
  }

  /** Files are cut, and lines are found, before they are decoded. */
  private static boolean extendsAscii(String name) {
    try {
      return new String(ASCII.getBytes(StandardCharsets.US_ASCII), Charset.forName(name)).equals(ASCII);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
