package io.flotilla.simulation.theatre;

import io.flotilla.kv.Key;
import io.flotilla.raft.PeerId;
import io.flotilla.simulation.world.ReadableText;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Values as parts of a sentence. */
final class Words {
  private static final int MAX_DETAILS = 3;
  private static final int MAX_LISTED = 5;
  private static final int MAX_QUOTED_LENGTH = 32;
  private static final int KIB = 1024;
  private static final List<String> SIZE_UNITS = List.of("KiB", "MiB", "GiB");
  private static final MathContext THREE_DIGITS = new MathContext(3);
  private static final Pattern WORD_START = Pattern.compile("(?<=[a-z0-9])(?=[A-Z])");
  private static final Pattern PLAIN = Pattern.compile("[\\w#./-]+");
  private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\uFFFD]");

  private Words() {}

  /** The name of a value's class and its first simple components, such as {@code move shard: shard s6, group g2}. */
  static String summary(Object value) {
    String details = value instanceof Record one ? detailsOf(one) : "";
    return nameOf(value) + (details.isEmpty() ? "" : ": " + details);
  }

  static String nameOf(Object value) {
    return spaced(value instanceof Enum<?> constant ? constant.name() : value.getClass().getSimpleName());
  }

  /** Empty if the record has no simple components. */
  static String detailsOf(Record one) {
    return Arrays.stream(one.getClass().getRecordComponents())
        .flatMap(component -> detail(component, ReadableText.valueOf(one, component)).stream())
        .limit(MAX_DETAILS).collect(Collectors.joining(", "));
  }

  private static Optional<String> detail(RecordComponent component, Object value) {
    String name = spaced(component.getName());
    return switch (value) {
      case Boolean holds -> Optional.of(name).filter(_ -> holds);
      case Long bytes when name.endsWith(" bytes") -> Optional.of(name.replace("bytes", size(bytes)));
      case Long millis when name.endsWith(" millis") ->
          Optional.of(name.replace("millis", time(Duration.ofMillis(millis))));
      case null, default -> simple(value).map(text -> name + " " + text);
    };
  }

  /** Empty for a value that a reader could not take in at a glance. */
  private static Optional<String> simple(Object value) {
    return switch (value) {
      case Number _, PeerId _ -> Optional.of(value.toString());
      case Key key -> Optional.of(quoted(key.utf8()));
      case String text when text.isEmpty() || text.length() > MAX_QUOTED_LENGTH -> Optional.empty();
      case String text -> Optional.of(PLAIN.matcher(text).matches() ? text : quoted(text));
      case Enum<?> constant -> Optional.of(nameOf(constant));
      case Duration duration -> Optional.of(time(duration));
      case Optional<?> optional -> optional.flatMap(Words::simple);
      case Collection<?> all when all.size() <= MAX_LISTED ->
          all.stream().flatMap(each -> simple(each).stream()).reduce((first, next) -> first + " " + next);
      case null, default -> Optional.empty();
    };
  }

  private static String spaced(String name) {
    return WORD_START.matcher(name).replaceAll(" ").replace('_', ' ').toLowerCase(Locale.ROOT);
  }

  static String quoted(String text) {
    return quoted(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Short text in quotes. For anything else, only the size. */
  static String quoted(byte[] bytes) {
    String text = new String(bytes, StandardCharsets.UTF_8);
    return text.length() > MAX_QUOTED_LENGTH || UNPRINTABLE.matcher(text).find() ? size(bytes.length) : '"' + text + '"';
  }

  static String size(long bytes) {
    String text = bytes == 1 ? "1 byte" : bytes + " bytes";
    double amount = (double) bytes / KIB;
    for (int unit = 0; amount >= 1 && unit < SIZE_UNITS.size(); unit++, amount /= KIB) {
      text = rounded(amount) + " " + SIZE_UNITS.get(unit);
    }
    return text;
  }

  static String time(Duration duration) {
    if (duration.toMinutes() > 0) {
      return "%d min %d s".formatted(duration.toMinutes(), duration.toSecondsPart());
    }
    return duration.toSeconds() > 0 ? rounded(duration.toMillis() / 1e3) + " s" : rounded(duration.toNanos() / 1e6) + " ms";
  }

  static String rounded(double number) {
    return BigDecimal.valueOf(number).round(THREE_DIGITS).stripTrailingZeros().toPlainString();
  }
}
