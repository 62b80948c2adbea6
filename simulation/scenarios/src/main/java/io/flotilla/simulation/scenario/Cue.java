package io.flotilla.simulation.scenario;

import io.flotilla.simulation.world.World;
import java.util.Optional;

/** An event that marks the decisive step of a scenario. If the run breaks a law, the theatre opens there and shows the text. */
public final class Cue {
  private static final String PREFIX = "cue: ";

  private Cue() {}

  public static void give(World world, String text) {
    world.event("%s", PREFIX + text);
  }

  /** The text of the cue. Empty for any other event. */
  public static Optional<String> in(String event) {
    return event.startsWith(PREFIX) ? Optional.of(event.substring(PREFIX.length())) : Optional.empty();
  }
}
