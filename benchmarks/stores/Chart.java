import module java.base;

/**
 * Draws the rates as SVG: PUT on the left and GET on the right, with a panel of bars for each number of outstanding operations. The
 * background is transparent, and all colours have a medium brightness, so the chart is readable on light and on dark pages.
 */
final class Chart {
  private static final String STYLE = "text{font:13px sans-serif;fill:#767e88}.title{font-weight:bold}.name{text-anchor:end}"
      + "rect{fill:#8b949e}rect.ours{fill:#2f81f7}text.ours{fill:#2f81f7}";
  private static final int LINE = 19;
  private static final int BAR_HEIGHT = 13;
  private static final int GAP = 6;
  private static final int NAME_WIDTH = 145;
  private static final int LONGEST_BAR = 160;
  private static final int PANEL_WIDTH = 460;

  private final Results results;
  private final StringBuilder shapes = new StringBuilder();

  private Chart(Results results) {
    this.results = results;
  }

  static String of(Results results) {
    return new Chart(results).draw();
  }

  private String draw() {
    int left = 0;
    int bottom = 0;
    for (Operation operation : List.of(Operation.PUT, Operation.GET)) {
      List<Results.Row> rows = results.series().keySet().stream().filter(row -> row.operation() == operation).toList();
      bottom = Math.max(bottom, drawColumn(rows, left));
      left += rows.isEmpty() ? 0 : PANEL_WIDTH;
    }
    drawText("note", 0, bottom += LINE, "Operations per second (p99 latency). Each panel has its own scale.");
    if (results.hasWeakerReads()) {
      drawText("note", 0, bottom += LINE, Results.WEAKER_READS);
    }
    return String.format(Locale.ROOT, """
        <svg xmlns="http://www.w3.org/2000/svg" width="%1$d" height="%2$d" viewBox="0 0 %1$d %2$d" role="img">
        <title>Operations per second of Flotilla and its peers</title>
        <style>%3$s</style>
        %4$s</svg>
        """, Math.max(left, PANEL_WIDTH), bottom + GAP, STYLE, shapes);
  }

  /** Returns the lower edge of the column. */
  private int drawColumn(List<Results.Row> rows, int left) {
    int y = 0;
    for (List<Results.Row> panel : byOutstanding(rows)) {
      Results.Row first = panel.getFirst();
      drawText("title", left + NAME_WIDTH, y += LINE, first.operation().title() + ", " + first.outstanding() + " outstanding");
      double highestRate = panel.stream().mapToDouble(results::rate).reduce(1, Math::max);
      for (Results.Row row : panel) {
        drawBar(row, left + NAME_WIDTH, y += LINE, highestRate);
      }
      y += 2 * GAP;
    }
    return y;
  }

  private static Collection<List<Results.Row>> byOutstanding(List<Results.Row> rows) {
    return rows.stream().collect(Collectors.groupingBy(Results.Row::outstanding, TreeMap::new, Collectors.toList())).values();
  }

  private void drawBar(Results.Row row, int x, int baseline, double highestRate) {
    String owner = row.form().isFlotilla() ? "ours" : "peer";
    double rate = results.rate(row);
    int width = (int) Math.round(LONGEST_BAR * rate / highestRate);
    drawText("name " + owner, x - GAP, baseline, row.form().title(row.operation()));
    shapes.append(String.format(Locale.ROOT, "<rect class=\"%s\" x=\"%d\" y=\"%d\" width=\"%d\" height=\"%d\"/>\n",
        owner, x, baseline - BAR_HEIGHT + 2, width, BAR_HEIGHT));
    drawText(owner, x + width + GAP, baseline,
        rate == 0 ? "0" : String.format(Locale.ROOT, "%,.0f (%.1f ms)", rate, results.millis(row, "p99Micros")));
  }

  private void drawText(String classes, int x, int baseline, String text) {
    shapes.append(String.format(Locale.ROOT, "<text class=\"%s\" x=\"%d\" y=\"%d\">%s</text>\n", classes, x, baseline, text));
  }
}
