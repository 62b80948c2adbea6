import module java.base;

/** Prints results as Markdown. */
record Tables(Results results) {
  void print() {
    IO.println(results.setup());
    if (!results.series().isEmpty()) {
      printRates();
      printRatiosToPeers();
      printRatiosOfAdd();
      printDisturbance();
    }
    printFailover();
  }

  private void printRates() {
    IO.println("\n| operation | outstanding | store | ops/s | p50 ms | p99 ms | max ms | errors |");
    IO.println("| --- | ---: | --- | ---: | ---: | ---: | ---: | ---: |");
    for (Results.Row row : results.series().keySet()) {
      print("| %s | %d | %s | %,.0f | %.2f | %.2f | %.1f | %,d |", row.operation().title(), row.outstanding(),
          row.form().title(row.operation()), results.rate(row), results.millis(row, "p50Micros"),
          results.millis(row, "p99Micros"), results.millis(row, "maxMicros"), results.errors(row));
    }
    if (results.hasWeakerReads()) {
      IO.println("\n" + Results.WEAKER_READS);
    }
  }

  private void printRatiosToPeers() {
    List<Form> peers = results.series().keySet().stream().map(Results.Row::form).filter(form -> !form.isFlotilla())
        .distinct().sorted().toList();
    List<Results.Row> rows = results.series().keySet().stream()
        .filter(row -> row.form().isFlotilla() && row.operation() != Operation.ADD).toList();
    if (peers.isEmpty() || rows.isEmpty()) {
      return;
    }
    IO.println("\nRatios of the rates within a repetition: median (lowest to highest).\n");
    IO.println("| operation | outstanding | store |" + cells(peers, peer -> "÷ " + peer.title(Operation.PUT)));
    IO.println("| --- | ---: | --- |" + cells(peers, _ -> "---:"));
    for (Results.Row row : rows) {
      print("| %s | %d | %s |%s", row.operation().title(), row.outstanding(), row.form().title(row.operation()),
          cells(peers, peer -> ratio(row, new Results.Row(row.operation(), row.outstanding(), peer))));
    }
  }

  private void printRatiosOfAdd() {
    List<Results.Row> rows = results.series().keySet().stream()
        .filter(row -> row.operation() == Operation.ADD && results.series().containsKey(putBeside(row))).toList();
    if (!rows.isEmpty()) {
      IO.println("\n| store | outstanding | add on one key ÷ PUT on many keys |\n| --- | ---: | ---: |");
    }
    for (Results.Row row : rows) {
      print("| %s | %d | %s |", row.form().title(row.operation()), row.outstanding(), ratio(row, putBeside(row)));
    }
  }

  private static Results.Row putBeside(Results.Row add) {
    return new Results.Row(Operation.PUT, add.outstanding(), add.form());
  }

  private String ratio(Results.Row measured, Results.Row beside) {
    List<Double> ratios = results.ratios(measured, beside);
    if (ratios.isEmpty()) {
      return "–";
    }
    return String.format(Locale.ROOT, "%.2f (%.2f to %.2f)%s", Results.median(ratios), Collections.min(ratios),
        Collections.max(ratios), beside.form().isWeaker(beside.operation()) ? " †" : "");
  }

  private void printDisturbance() {
    List<Double> percents = results.series().values().stream().flatMap(List::stream)
        .map(line -> line.required("idleProcessorPercent").asDouble()).toList();
    print("\nDuring a measurement and its warm-up, the idle clusters and clients used %.0f %% of one core (median; at most %.0f %%).",
        Results.median(percents), Collections.max(percents));
  }

  private void printFailover() {
    List<Double> gaps = results.failoverGapsMillis();
    if (!gaps.isEmpty()) {
      print("\nLongest gap without a successful write after kill -9 of the leader: median %.0f ms of %s.",
          Results.median(gaps), gaps.stream().map(gap -> Long.toString(gap.longValue())).collect(Collectors.joining(", ")));
    }
  }

  private static String cells(List<Form> peers, Function<Form, String> cell) {
    return peers.stream().map(peer -> " " + cell.apply(peer) + " |").collect(Collectors.joining());
  }

  private static void print(String format, Object... values) {
    IO.println(String.format(Locale.ROOT, format, values).replace("NaN", "–"));
  }
}
