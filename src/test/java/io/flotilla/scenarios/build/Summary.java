package io.flotilla.scenarios.build;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The last step of a build. It prints which tests have not run, and why.
 *
 * @param isVerify whether the build has gone beyond {@code mvn test}
 * @param isFull whether it has the profile {@code full}
 * @param areas the areas that the user has chosen; empty for all
 */
record Summary(boolean isVerify, boolean isFull, List<String> areas, TestReports reports) {
  private static final String FULL = "mvn verify -Pfull";

  /** The root pom sets the system properties. It calls this program after each of the two phases that run tests. */
  public static void main(String[] arguments) throws IOException {
    boolean isVerify = System.getProperty("phase").equals("verify");
    if (!isVerify && System.getProperty("goals").matches(".*\\b(verify|install|deploy)\\b.*")) {
      return;
    }
    List<String> areas = Stream.of(System.getProperty("groups").split(",", -1)).map(String::strip)
        .filter(area -> !area.isEmpty()).toList();
    Summary summary = new Summary(isVerify, System.getProperty("left-out").equals("nothing"), areas,
        TestReports.writtenSince(Instant.parse(System.getProperty("start")), Modules.targets()));
    summary.lines().forEach(System.out::println);
    summary.mistake().ifPresent(mistake -> {
      System.err.println(mistake);
      System.exit(1);
    });
  }

  List<String> lines() {
    List<String> lines = new ArrayList<>(List.of("Tests that have run: " + reports.run()));
    reports.skipped().forEach((reason, count) -> lines.add("Skipped %d %s: %s".formatted(count, count == 1 ? "test" : "tests", reason)));
    if (!isVerify) {
      lines.add("Not run, to save time: most scenarios, and all real processes. Run: mvn verify");
    } else if (!areas.isEmpty()) {
      lines.add("Not run, because -Dgroups has chosen areas: the tests of a plain mvn verify");
    }
    List<String> leftOut = Areas.ALL.stream().filter(area -> !hasRun(area)).toList();
    if (!leftOut.isEmpty()) {
      lines.add("Not run, to save time: the slow tests of the areas %s. Run: %s -Dgroups=AREA".formatted(String.join(", ", leftOut), FULL));
    }
    return lines;
  }

  private boolean hasRun(String area) {
    return isVerify && isFull && (areas.isEmpty() || areas.contains(area));
  }

  /** Surefire finds no test for a wrong choice of areas, and would call that a success. */
  Optional<String> mistake() {
    return areas.stream().filter(area -> !Areas.ALL.contains(area)).findFirst()
        .map(unknown -> "-Dgroups: '%s' must be one of %s".formatted(unknown, String.join(", ", Areas.ALL)))
        .or(() -> areas.stream().allMatch(this::hasRun) ? Optional.empty() : Optional.of("-Dgroups needs this command: " + FULL));
  }
}
