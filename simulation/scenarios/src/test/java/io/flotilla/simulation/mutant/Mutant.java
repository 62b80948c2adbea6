package io.flotilla.simulation.mutant;

import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.all.Scenarios;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A change to the product's source that removes one rule. Each mutant is a file. It contains lines of {@code key: value}, then the text to find,
 * and then the text that replaces it.
 *
 * @param area the area of the tests that play it, which is the name of its folder
 * @param name the name of the file, without its ending
 * @param pitfall what goes wrong in the changed product
 * @param source the path of the source file, relative to the root of the repository
 * @param find the text to replace. It must occur exactly once in the source file
 * @param put the replacement
 * @param hunt the id of the scenario that must detect the mutant
 * @param laws the laws that may detect it. One of them is enough
 * @param firstSeed the first seed to play. A seed that is known to detect the mutant saves time, and changes nothing else
 * @param seeds the number of runs in which the mutant must be detected
 * @param lesson the id of a short scenario that shows the harm. {@code simulation/mutant} plays it instead of the hunt
 */
record Mutant(String area, String name, String pitfall, String source, String find, String put, String hunt, Set<String> laws,
    long firstSeed, int seeds, Optional<String> lesson) {
  /** Tests run in the folder of their module. */
  static final Path REPOSITORY = Path.of("../..").toAbsolutePath().normalize();
  static final String FOLDER = "simulation/scenarios/src/test/resources/mutants";
  static final String ENDING = ".mutant";

  private static final String FIND = "---- find\n";
  private static final String PUT = "---- put\n";

  /** Reads all mutants, sorted by area and name. */
  static List<Mutant> all() throws IOException {
    List<Mutant> mutants = new ArrayList<>();
    try (var files = Files.walk(REPOSITORY.resolve(FOLDER))) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        mutants.add(read(file));
      }
    }
    return mutants;
  }

  static Mutant read(Path file) throws IOException {
    return parse(file.getParent().getFileName().toString(), file.getFileName().toString().replace(ENDING, ""), Files.readString(file));
  }

  private static Mutant parse(String area, String name, String text) {
    int find = text.indexOf(FIND);
    int put = text.indexOf(PUT);
    Map<String, String> header = new HashMap<>();
    text.substring(0, find).lines().forEach(line -> {
      int colon = line.indexOf(':');
      header.put(line.substring(0, colon), line.substring(colon + 1).strip());
    });
    return new Mutant(area, name, header.get("pitfall"), header.get("source"), text.substring(find + FIND.length(), put).stripTrailing(),
        text.substring(put + PUT.length()).stripTrailing(), header.get("hunt"), Set.of(header.get("laws").split(", ")),
        Long.parseLong(header.getOrDefault("first-seed", "1")), Integer.parseInt(header.get("seeds")),
        Optional.ofNullable(header.get("lesson")));
  }

  /** The path of the mutant's own file, relative to the root of the repository. */
  String file() {
    return FOLDER + "/" + area + "/" + name + ENDING;
  }

  Scenario scenario() {
    return scenario(hunt);
  }

  Scenario lessonScenario() {
    return scenario(lesson.orElseThrow());
  }

  private Scenario scenario(String id) {
    return Scenarios.find(id)
        .orElseThrow(() -> new IllegalArgumentException("mutant %s: there is no scenario %s".formatted(name, id)));
  }

  /** Returns the source with this change. */
  String applyTo(String original) {
    int at = original.indexOf(find);
    if (at < 0 || original.indexOf(find, at + 1) >= 0) {
      throw new IllegalArgumentException("mutant %s: the text to find must occur exactly once in %s".formatted(name, source));
    }
    return original.substring(0, at) + put + original.substring(at + find.length());
  }
}
