package io.flotilla.scenarios;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Forbids circles of packages in the imports. {@link ArchitectureTest} reads only the bytecode, so it misses a dependency on a
 * constant: the compiler copies the value.
 */
class PackageCirclesTest {
  private static final Pattern MODULE = Pattern.compile("<module>(.*)</module>");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([\\w.]+);");
  private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?(io\\.flotilla(?:\\.[a-z]\\w*)*)\\.[A-Z]");

  /** By package, the other packages that it imports. */
  private final Map<String, Set<String>> imports = new TreeMap<>();

  @Test
  void theProductHasNoCircle() throws IOException {
    for (String module : firstGroups(MODULE, Files.readString(Path.of("pom.xml")))) {
      addSourcesIn(Path.of(module, "src/main/java"));
    }

    assertThat(imports.get("io.flotilla.cluster.registry")).contains("io.flotilla.cluster.client");
    assertThat(importsInCircles()).as("Merge these packages, or move what they share to another one").isEmpty();
  }

  @Test
  void aCircleOfThreeIsFoundWithoutThePackagesAroundIt() {
    add("package io.flotilla.a;\nimport io.flotilla.b.B;\nimport io.flotilla.a.A.Inner;");
    add("package io.flotilla.b;\nimport static io.flotilla.c.C.LIMIT;\nimport io.flotilla.below.D;");
    add("package io.flotilla.c;\nimport io.flotilla.a.A.Inner;");
    add("package io.flotilla.above;\nimport io.flotilla.a.A;");

    assertThat(importsInCircles())
        .containsExactly("io.flotilla.a -> io.flotilla.b", "io.flotilla.b -> io.flotilla.c", "io.flotilla.c -> io.flotilla.a");
  }

  private void addSourcesIn(Path folder) throws IOException {
    if (!Files.isDirectory(folder)) {
      return;
    }
    try (Stream<Path> files = Files.walk(folder)) {
      for (Path file : files.filter(path -> path.toString().endsWith(".java")).toList()) {
        add(Files.readString(file));
      }
    }
  }

  private void add(String source) {
    for (String own : firstGroups(PACKAGE, source)) {
      Set<String> imported = imports.computeIfAbsent(own, _ -> new TreeSet<>());
      imported.addAll(firstGroups(IMPORT, source));
      imported.remove(own);
    }
  }

  private List<String> importsInCircles() {
    return imports.keySet().stream()
        .flatMap(from -> imports.get(from).stream().filter(to -> reachableFrom(to).contains(from)).map(to -> from + " -> " + to))
        .toList();
  }

  private Set<String> reachableFrom(String start) {
    Set<String> reached = new HashSet<>();
    Deque<String> pending = new ArrayDeque<>(List.of(start));
    while (!pending.isEmpty()) {
      for (String next : imports.getOrDefault(pending.pop(), Set.of())) {
        if (reached.add(next)) {
          pending.push(next);
        }
      }
    }
    return reached;
  }

  private static List<String> firstGroups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(found -> found.group(1)).toList();
  }
}
