package io.flotilla.mapreduce.job;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Bounds the globs of one job together. The time to match a name grows with their length. */
public final class GlobLimits {
  /** Such as <code>{08..10}</code>. */
  public static final Pattern RANGE = Pattern.compile("\\{(\\d{1,9})\\.\\.(\\d{1,9})}");

  private static final int MAX_CHARACTERS = 16_384;
  /** A coordinator of level 7 may take the job over, and it keeps each number in memory. */
  private static final int MAX_NUMBERS = 100_000;

  private GlobLimits() {}

  /** Returns the limit that the job's globs exceed. */
  public static Optional<String> excessOf(JobSpec spec) {
    List<String> globs = spec.input().stream().filter(input -> JobSpec.isPath(input) || input.startsWith(JobSpec.OBJECTS))
        .map(GlobLimits::fromFirstWildcard).toList();
    long characters = globs.stream().mapToLong(String::length).sum();
    if (characters > MAX_CHARACTERS) {
      return Optional.of("the input's globs have %d characters from their first wildcards on, but may have at most %d characters together"
          .formatted(characters, MAX_CHARACTERS));
    }
    long numbers = globs.stream().flatMap(glob -> RANGE.matcher(glob).results())
        .mapToLong(range -> Math.abs(Long.parseLong(range.group(2)) - Long.parseLong(range.group(1))) + 1).sum();
    if (numbers > MAX_NUMBERS) {
      return Optional.of("the ranges in the input's globs have %d numbers, but may have at most %d numbers together"
          .formatted(numbers, MAX_NUMBERS));
    }
    return Optional.empty();
  }

  private static String fromFirstWildcard(String glob) {
    for (int at = 0; at < glob.length(); at += glob.charAt(at) == '\\' ? 2 : 1) {
      if ("*?[{".indexOf(glob.charAt(at)) >= 0) {
        return glob.substring(at);
      }
    }
    return "";
  }
}
