import module java.base;

/** Measures two things in turn, and prints a row with their medians and the median of their ratios. */
final class Pairs {
  private Pairs() {}

  static void compare(String figure, int warmUps, Callable<Double> measured, Callable<Double> beside) throws Exception {
    List<double[]> pairs = new ArrayList<>();
    for (int round = 0; round < warmUps + Integer.getInteger("rounds"); round++) {
      pairs.add(new double[] {measured.call(), beside.call()});
      System.err.printf("  %.0f beside %.0f%n", pairs.getLast()[0], pairs.getLast()[1]);
    }
    pairs.subList(0, warmUps).clear();
    System.out.printf(Locale.ROOT, "| %s | %.0f | %.0f | %.2f |%n", figure, median(pairs.stream().map(pair -> pair[0])),
        median(pairs.stream().map(pair -> pair[1])), median(pairs.stream().map(pair -> pair[0] / pair[1])));
  }

  static double median(Stream<Double> values) {
    List<Double> sorted = values.sorted().toList();
    return sorted.get(sorted.size() / 2);
  }
}
