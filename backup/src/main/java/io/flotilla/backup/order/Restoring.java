package io.flotilla.backup.order;

import java.io.IOException;
import java.util.List;

/** The order of a restore. */
public final class Restoring {
  private Restoring() {}

  /**
   * Each step is done for all parts before the next step begins. So a cluster that refuses a check or a staging gets no
   * part, and clients that wait for a part's {@code finish} find all parts. The parts are checked and finished in reverse order.
   */
  public static void run(List<PartLoader> parts) throws IOException, InterruptedException {
    for (PartLoader part : parts.reversed()) {
      part.check();
    }
    try {
      for (PartLoader part : parts) {
        part.stage();
      }
      for (PartLoader part : parts) {
        part.load();
      }
    } finally {
      parts.reversed().forEach(PartLoader::giveUp);
    }
    for (PartLoader part : parts.reversed()) {
      part.finish();
    }
  }
}
