package io.flotilla.simulation.mutant;

import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.theatre.Recording;
import java.util.List;
import java.util.Map;

/** Records a lesson as the theatre gets it from {@code simulation/mutant}. */
final class LessonRun {
  private static final long SEED = 1;
  private static final long MAX_STEPS = 700;
  private static final long MAX_STEPS_AFTER_CUE = 200;

  private LessonRun() {}

  /** Returns the harm that the theatre reports, or the reason why the run is not fit to show. */
  static Finding of(Scenario lesson) {
    List<Map<String, Object>> records = Recording.of(lesson, SEED, List.of());
    Map<String, Object> end = records.getLast();
    long steps = (long) end.get("step");
    long cueStep = records.stream().filter(line -> line.get("type").equals("cue")).mapToLong(cue -> (long) cue.get("step"))
        .findFirst().orElse(-1);
    boolean endsSoonAfterCue = cueStep >= 0 && cueStep < steps && steps - cueStep <= MAX_STEPS_AFTER_CUE;
    if (!end.get("outcome").equals("law") || steps > MAX_STEPS || !endsSoonAfterCue) {
      return Finding.none(1, "the cue is at step %d, and the end is %s".formatted(cueStep, end));
    }
    return new Finding((String) end.get("law"), SEED, 1, (String) end.get("detail"));
  }
}
