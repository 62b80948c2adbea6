package io.flotilla.cluster.upgrade;

import io.flotilla.codec.Level;
import io.flotilla.codec.Since;

/**
 * The program and the data folder of a node.
 *
 * @param version the program's version, for operators
 * @param highestLevel the highest level that the program knows
 * @param hasClusterId whether the node stamps its messages. From level 2 on, the other nodes refuse them otherwise
 */
@Since(2)
public record NodeVersion(String node, String version, int highestLevel, int folderLevel, boolean hasClusterId) {
  /** A node that runs, but does not know the question. Its program is older than levels. */
  static NodeVersion ofFirstLevel(String node) {
    return new NodeVersion(node, "older", Level.FIRST, Level.FIRST, false);
  }
}
