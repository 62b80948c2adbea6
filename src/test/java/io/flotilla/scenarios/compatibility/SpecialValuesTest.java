package io.flotilla.scenarios.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Some released messages hide a fact in a text or a sign. Only the class that decodes it may know how. */
class SpecialValuesTest {
  private static final String SEARCH = "\\.(contains|startsWith|endsWith|equals|indexOf)\\(";
  private static final Map<Path, String> SOURCES = new TreeMap<>();

  @BeforeAll
  static void readSources() throws IOException {
    Matcher modules = Pattern.compile("<module>(?!simulation|benchmarks)(.+?)</module>").matcher(Files.readString(Path.of("pom.xml")));
    for (Path folder : modules.results().map(module -> Path.of(module.group(1), "src/main/java")).filter(Files::exists).toList()) {
      try (Stream<Path> files = Files.walk(folder)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          SOURCES.put(file, Files.readString(file));
        }
      }
    }
  }

  @Test
  void onlyCodecsDecideByTheTextOfOurMessages() {
    List<String> ofForeignTexts =
        List.of("Fields", "StoreRefusal", "Replay", "ChildAttempt", "StandardStreams", "NativeLibrary", "RocksOptions");
    assertThat(classesWith("([dD]etail|[mM]essage|reason|problem|refusal)(\\(\\)|\"\\))?" + SEARCH + "[\"A-Z]|" + SEARCH + "KnownTexts"))
        .filteredOn(name -> !ofForeignTexts.contains(name)).containsExactlyInAnyOrder("KnownTexts");
  }

  @Test
  void onlyTheStatusComparesTheNamesOfRoles() {
    assertThat(classesWith("\\brole(\\(\\))?(\\.label\\(\\))?\\.equals\\(")).containsExactly("ReplicaStatus");
  }

  @Test
  void onlyProbationReadsTheSignOfAnUptime() {
    assertThat(classesWith("(\\.|::)uptime\\b")).containsExactly("Probation");
  }

  @Test
  void onlyTheProtocolReadsTheSignOfARequestId() {
    assertThat(classesWith("(request|reply)Id(\\(\\))? (<|>=) 0")).containsExactly("RaftClientProtocol");
  }

  @Test
  void onlyOneClassKnowsEachIndexOfZero() {
    assertThat(classesWith("Reply\\.Applied\\b.*(,|>|==) 0\\b")).containsExactly("RaftClientProtocol");
    assertThat(classesWith("matchIndex\\(\\) == 0")).containsExactly("Stalls");
  }

  private static List<String> classesWith(String regex) {
    Pattern pattern = Pattern.compile(regex);
    return SOURCES.keySet().stream().filter(file -> pattern.matcher(SOURCES.get(file)).find())
        .map(file -> file.getFileName().toString().replace(".java", "")).toList();
  }
}
