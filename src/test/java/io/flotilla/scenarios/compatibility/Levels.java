package io.flotilla.scenarios.compatibility;

import java.nio.file.Path;
import java.util.stream.IntStream;

/** The levels, and the folders with what was recorded from their releases. */
final class Levels {
  /** The level that the next release will have. All lower ones are released. */
  static final int OPEN = 8;
  static final int LAST = OPEN - 1;
  static final Path FOLDER = Path.of("src/test/compatibility");

  private Levels() {}

  static IntStream released() {
    return IntStream.range(1, OPEN);
  }

  /** The files of earlier levels have no quotas, blob files or quarantine, and their exchanges omit some options. */
  static IntStream releasedFromSix() {
    return IntStream.range(6, OPEN);
  }

  /** The folders of earlier levels have no segments. */
  static IntStream releasedFromSeven() {
    return IntStream.range(7, OPEN);
  }

  static Path file(int level, String name) {
    return FOLDER.resolve("level-" + level).resolve(name);
  }
}
