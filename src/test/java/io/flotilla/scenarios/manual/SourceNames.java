package io.flotilla.scenarios.manual;

import com.typesafe.config.ConfigFactory;
import io.flotilla.scenarios.build.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringTokenizer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The names in the checkout's code, scripts and configuration. Comment lines do not count, because they can be stale too. */
final class SourceNames {
  private static final Pattern SOURCE = Pattern.compile(".*\\.(java|js|py|sh|conf|options|xml|yml|json|service|timer|mutant)|(.*/)?[\\w-]+");
  /** The files of old releases, and these tests, have names that the product lacks. */
  private static final Pattern SKIPPED = Pattern.compile("src/test/(compatibility|.*/manual)/.*");
  private static final Pattern COMMENT = Pattern.compile("\\s*(/\\*|\\*|//|#)");
  private static final Set<String> DECLARES_TYPE = Set.of("class", "record", "enum", "interface");
  private static final String DELIMITERS = " \t\n\"'`()[]{}<>,;:=+*/\\|&!?@$%^~#";

  /** {@code path} has dots for slashes, so it ends with the full name of the file's class. */
  private record JavaFile(String path, Set<String> words) {}

  private final Map<String, List<JavaFile>> filesByType = new HashMap<>();
  private final Set<String> words = new HashSet<>();
  /** Words with their dots and hyphens. */
  private final Set<String> phrases = new HashSet<>();
  /** Settings and packages, each between two dots. */
  private final Set<String> paths = new HashSet<>();

  SourceNames() throws IOException {
    for (Path file : Checkout.files()) {
      String path = Checkout.HOME.relativize(file).toString();
      phrases.add(file.getFileName().toString());
      phrases.addAll(List.of(path.split("[/.]", -1)));
      if (SOURCE.matcher(path).matches() && !SKIPPED.matcher(path).matches()) {
        read(path, Files.readString(file, StandardCharsets.ISO_8859_1));
      }
    }
    ConfigFactory.parseFile(Checkout.HOME.resolve("application.conf").toFile())
        .withFallback(ConfigFactory.defaultReference()).resolve().entrySet()
        .forEach(setting -> addSetting(setting.getKey().replace("\"", "")));
  }

  private void read(String path, String text) {
    JavaFile file = new JavaFile(path.replace('/', '.'), new HashSet<>());
    Matcher comment = COMMENT.matcher("");
    String code = text.lines().filter(line -> !comment.reset(line).lookingAt()).collect(Collectors.joining("\n"));
    String previous = "";
    for (String word : split(code, DELIMITERS + ".-")) {
      file.words.add(word);
      if (DECLARES_TYPE.contains(previous) && path.endsWith(".java")) {
        filesByType.computeIfAbsent(word, _ -> new ArrayList<>()).add(file);
      }
      previous = word;
    }
    words.addAll(file.words);
    if (path.contains("/java/")) {
      paths.add(path.substring(path.indexOf("/java/"), path.lastIndexOf('/') + 1).replace('/', '.'));
    }
    // Tests have wrong settings on purpose.
    split(code, path.contains("src/test/") ? DELIMITERS + "." : DELIMITERS)
        .forEach(phrase -> phrases.add(phrase.startsWith("-D") ? phrase.substring(2) : phrase));
  }

  private static List<String> split(String text, String delimiters) {
    List<String> parts = new ArrayList<>();
    for (StringTokenizer tokens = new StringTokenizer(text, delimiters); tokens.hasMoreTokens(); ) {
      parts.add(tokens.nextToken());
    }
    return parts;
  }

  private void addSetting(String path) {
    paths.add("." + path + ".");
    words.add(path.toUpperCase(Locale.ROOT).replaceAll("[.-]", "_")); // its environment variable
  }

  boolean hasWord(String word) {
    return words.contains(word);
  }

  /** Whether this is a setting or a package, a part of one, or stands in the source as it is. */
  boolean hasPath(String name) {
    String part = "." + name + ".";
    return phrases.contains(name) || paths.stream().anyMatch(path -> path.contains(part));
  }

  /**
   * Whether a file of this package declares the type and names the members. For a library's type, any use counts.
   *
   * @param inPackage the end of the package's name with a final dot, or empty
   */
  boolean hasType(String inPackage, String type, List<String> members) {
    if (!filesByType.containsKey(type)) {
      return words.contains(type) && words.containsAll(members);
    }
    return filesByType.get(type).stream().anyMatch(file -> file.words.containsAll(members)
        && (inPackage.isEmpty() || file.path.endsWith("." + inPackage + type + ".java")));
  }
}
