package io.flotilla.simulation.cluster;

import io.flotilla.codec.Level;
import java.util.List;

/**
 * What is installed on a simulated machine.
 *
 * @param id the node's id in its configuration
 * @param contacts the machines that its configuration names in addition to the founders
 * @param highestLevel an older program runs today's code, but raises its cluster only to this level, and serves at it. That of level 1
 *     has no gate, no upgrader and no levels in its groups
 */
public record Installation(String id, List<String> contacts, int highestLevel) {
  /** Today's program, with the machine's name as its id. */
  public static Installation of(String machine) {
    return new Installation(machine, List.of(), Level.HIGHEST);
  }

  public Installation withContact(String machine) {
    return new Installation(id, List.of(machine), highestLevel);
  }

  public Installation withHighestLevel(int level) {
    return new Installation(id, contacts, level);
  }

  boolean isOfFirstLevel() {
    return highestLevel == Level.FIRST;
  }
}
