package io.flotilla.simulation.mutant;

/**
 * The result of playing a mutant. It travels between two JVMs as one line of text.
 *
 * @param law the law that was broken, or {@code none}
 * @param seed the seed that broke it
 * @param runs the number of seeds that were played
 */
record Finding(String law, long seed, int runs, String message) {
  /** Starts the line. The scenarios' log lines go to the same stream. */
  static final String MARK = "finding\t";

  static Finding none(int runs, String reason) {
    return new Finding("none", 0, runs, reason);
  }

  static Finding parse(String line) {
    String[] fields = line.substring(MARK.length()).split("\t", 4);
    return new Finding(fields[0], Long.parseLong(fields[1]), Integer.parseInt(fields[2]), fields[3]);
  }

  String line() {
    return MARK + law + "\t" + seed + "\t" + runs + "\t" + message.replaceAll("\\R", " ");
  }
}
