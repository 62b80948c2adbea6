package io.flotilla.simulation.mutant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code simulation/mutant} shows students a short run for each of Raft's mutants. {@code ScenariosTest} plays it without the mutant. */
class LessonsTest {
  private static final Pattern RAFT_ROW = Pattern.compile("(?m)^\\|[^|]+\\| `raft\\..*\\| `([a-z-]+)` \\|$");
  private static final Map<String, String> HARMS = Map.of(
      "two-votes-in-a-term", "n# and n# are both leaders in term #, because n# voted for both.",
      "commit-of-older-term",
      "A committed write is lost: n# committed x=# as entry #, but the new leader n# has overwritten that entry on n#.",
      "vote-not-persisted", "n# and n# are both leaders in term #, because n# forgot its vote when it restarted, and voted again.",
      "stale-snapshot-installed",
      "n# has lost writes that it had already applied: the old snapshot has reset its state machine to entry #.",
      "read-without-quorum",
      "The client reads the stale value x=# from the old leader n#, although the new leader n# has already acknowledged x=#.",
      "read-ignores-offer",
      "The client reads the stale value x=# from the leader n#, although the follower n# has already acknowledged x=#.");

  @Test
  void eachMutantOfTheRaftLabsHasALesson() throws IOException {
    String page = Files.readString(Mutant.REPOSITORY.resolve("docs/course.md"));
    List<String> onThePage = RAFT_ROW.matcher(page.substring(0, page.indexOf("## The papers"))).results().map(row -> row.group(1)).toList();

    assertThat(withLessons()).extracting(Mutant::name).containsExactlyInAnyOrderElementsOf(onThePage)
        .containsExactlyInAnyOrderElementsOf(HARMS.keySet());
  }

  @Test
  @Tag("slow")
  @Tag("consensus")
  void eachLessonIsShortAndEndsWithItsHarmSoonAfterItsCue(@TempDir Path temporary) throws IOException {
    try (Hunter hunter = new Hunter(temporary)) {
      for (Mutant mutant : withLessons()) {
        Finding finding = hunter.playLesson(mutant);

        assertThat(finding.message().replaceAll("[0-9]+", "#")).as("%s: %s", mutant.name(), finding).isEqualTo(HARMS.get(mutant.name()));
      }
    }
  }

  private static List<Mutant> withLessons() throws IOException {
    return Mutant.all().stream().filter(mutant -> mutant.lesson().isPresent()).toList();
  }
}
