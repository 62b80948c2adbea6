package io.flotilla.node;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigRenderOptions;
import com.typesafe.config.ConfigUtil;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the operator's keys that would have no effect. Otherwise a misspelt or misplaced key would be ignored silently. */
final class UnknownKeys {
  private static final Logger LOG = LoggerFactory.getLogger(UnknownKeys.class);
  private static final String OWN = "flotilla";
  private static final Set<String> BLOCKS = Set.of(OWN, "pekko", "ssl-config");
  /** A list's key, an index, and the field if the list has nodes. */
  private static final Pattern LIST_ELEMENT = Pattern.compile("(.+)\\.(?:0|[1-9][0-9]{0,8})(?:\\.(?:id|host|port))?");
  private static final int MAX_TYPOS = 2;

  private final Config reference;
  private final List<String> known;

  private UnknownKeys(Config reference) {
    this.reference = reference;
    known = reference.withOnlyPath(OWN).entrySet().stream().map(Map.Entry::getKey).filter(key -> !key.contains(".pekko.")).sorted().toList();
  }

  /**
   * Refuses unknown keys in the block {@code flotilla}, and keys outside it that were meant for it. Warns of other keys, which may belong to
   * another program. A key that a substitution uses is a variable.
   *
   * @param operator the operator's keys, not yet resolved
   * @param resolved these keys with all defaults
   */
  static void check(Config operator, Config resolved, Config reference) {
    UnknownKeys keys = new UnknownKeys(reference);
    String text = operator.root().render(ConfigRenderOptions.concise());
    for (String top : new TreeSet<>(operator.root().keySet())) {
      if (top.equals(OWN)) {
        pathsIn(operator, top).forEach(keys::checkOwn);
      } else if (!BLOCKS.contains(top) && !isSubstituted(top, text)) {
        pathsIn(reference.root().containsKey(top) ? operator : resolved, top).forEach(keys::checkStray);
      }
    }
  }

  static boolean isUnknownInOwnBlock(String path, Config reference) {
    return path.startsWith(OWN + ".") && !new UnknownKeys(reference).accepts(path);
  }

  /** Whether a substitution in a rendered configuration uses this key or environment variable. */
  static boolean isSubstituted(String name, String rendered) {
    return Pattern.compile("\\$\\{\\??\"?" + Pattern.quote(name) + "[\".}]").matcher(rendered).find();
  }

  private static Stream<String> pathsIn(Config config, String top) {
    return config.root().withOnlyKey(top).toConfig().entrySet().stream().map(Map.Entry::getKey).sorted();
  }

  private void checkOwn(String path) {
    if (!accepts(path)) {
      throw unknown(path, similarTo(plain(path), known).or(() -> endingWith(ConfigUtil.splitPath(path).getLast())));
    }
  }

  private boolean accepts(String path) {
    return reference.hasPathOrNull(path) || isOpen(path) || isInList(path);
  }

  /** Properties write a list as {@code folders.0} and {@code folders.1}. */
  private boolean isInList(String path) {
    Matcher element = LIST_ELEMENT.matcher(String.join(".", ConfigUtil.splitPath(path)));
    return element.matches() && known.contains(element.group(1)) && reference.getAnyRef(element.group(1)) instanceof List;
  }

  /** Whether the key is in a block that accepts any key: serialization modules and dispatchers. */
  private static boolean isOpen(String path) {
    return path.startsWith("flotilla.serialization.modules.") || path.contains("dispatcher");
  }

  private void checkStray(String path) {
    String plain = plain(path);
    String top = plain.split("\\.", -1)[0];
    Optional<String> meant = distance(top, OWN) <= MAX_TYPOS ? Optional.of(OWN + plain.substring(top.length())) : endingWith(plain);
    if (meant.isPresent()) {
      throw unknown(path, meant);
    }
    if (path.contains("dispatcher") || path.contains("mailbox")) {
      return; // Another key may name this block.
    }
    LOG.warn("The setting {} has no effect: a setting must begin with flotilla. or pekko.", path);
  }

  private static String plain(String path) {
    return String.join(".", ConfigUtil.splitPath(path)).toLowerCase(Locale.ROOT);
  }

  static Optional<String> similarTo(String path, Collection<String> known) {
    return known.stream().filter(key -> distance(key, path) <= MAX_TYPOS).min(Comparator.comparingInt(key -> distance(key, path)));
  }

  private Optional<String> endingWith(String path) {
    return known.stream().filter(key -> key.endsWith("." + path)).reduce((one, other) -> one + " or " + other);
  }

  private static IllegalArgumentException unknown(String path, Optional<String> meant) {
    return new IllegalArgumentException("unknown setting %s; application.conf lists all settings%s"
        .formatted(path, meant.map(key -> ". Did you mean " + key + "?").orElse("")));
  }

  /** The number of characters to insert, delete or replace. */
  private static int distance(String one, String other) {
    int[] row = IntStream.rangeClosed(0, other.length()).toArray();
    for (int i = 1; i <= one.length(); i++) {
      int diagonal = row[0]++;
      for (int j = 1; j <= other.length(); j++) {
        int replaced = diagonal + (one.charAt(i - 1) == other.charAt(j - 1) ? 0 : 1);
        diagonal = row[j];
        row[j] = Math.min(replaced, Math.min(row[j], row[j - 1]) + 1);
      }
    }
    return row[other.length()];
  }
}
