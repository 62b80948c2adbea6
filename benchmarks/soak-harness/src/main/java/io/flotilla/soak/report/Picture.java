package io.flotilla.soak.report;

import io.flotilla.soak.fault.Fault;
import io.flotilla.soak.host.Cluster;
import io.flotilla.soak.host.Resource;
import io.flotilla.soak.host.Usage;
import io.flotilla.soak.load.Service;
import io.flotilla.soak.load.Worker.Attempt;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** One SVG picture: each service's latency over time with the faults shaded, and below it the nodes' resources. */
final class Picture {
  private static final int WIDTH = 1100;
  private static final int LEFT = 170;
  private static final int PLOT_WIDTH = WIDTH - LEFT - 20;
  private static final int ROW_HEIGHT = 66;
  private static final int ROW_GAP = 14;
  private static final int LEGEND_HEIGHT = 30;
  private static final int AXIS_HEIGHT = 26;
  private static final int COLUMN_WIDTH = 2;
  private static final List<String> DECADES = List.of("1 ms", "10 ms", "100 ms", "1 s", "10 s");
  private static final List<String> HOST_COLOURS = List.of("#0b5cad", "#c2571a", "#2e7d32");
  private static final String MEDIAN_COLOUR = "#10243e";
  private static final String SLOWEST_COLOUR = "#7d93ad";
  private static final String FAILURE_COLOUR = "#c62828";

  private final Run run;
  private final Markup svg = new Markup();
  private final long firstNanos;
  private final long lengthNanos;
  private int top;

  private Picture(Run run) {
    this.run = run;
    LongSummaryStatistics times = run.attempts().values().stream().flatMap(List::stream).mapToLong(Attempt::beganNanos).summaryStatistics();
    firstNanos = times.getCount() == 0 ? 0 : times.getMin();
    lengthNanos = times.getCount() == 0 ? 1 : Math.max(1, times.getMax() - times.getMin());
  }

  static Markup of(Run run) {
    return new Picture(run).draw();
  }

  private Markup draw() {
    int rows = Service.values().length + Resource.values().length;
    int height = rows * (ROW_HEIGHT + ROW_GAP) + 2 * (LEGEND_HEIGHT + AXIS_HEIGHT);
    svg.add("<svg xmlns='http://www.w3.org/2000/svg' viewBox='0 0 %d %d' font-family='sans-serif' font-size='12' role='img'>", WIDTH, height);
    svg.add("<title>Latency and resources during the soak</title><rect width='%d' height='%d' fill='white'/>", WIDTH, height);
    drawLatencyLegend();
    for (Service service : Service.values()) {
      drawLatency(service);
    }
    drawTimeAxis();
    drawHostLegend();
    for (Resource resource : Resource.values()) {
      drawResource(resource);
    }
    drawTimeAxis();
    return svg.add("</svg>");
  }

  private void drawLatencyLegend() {
    int x = drawKey(LEFT, MEDIAN_COLOUR, "median");
    x = drawKey(x, SLOWEST_COLOUR, "slowest");
    x = drawKey(x, FAILURE_COLOUR, "failed calls") + 30;
    for (Fault.Family family : Fault.Family.values()) {
      x = drawKey(x, colourOf(family), titleOf(family));
    }
    top += LEGEND_HEIGHT;
  }

  private void drawHostLegend() {
    int x = LEFT;
    for (int index = 0; index < Cluster.PERMANENT.size(); index++) {
      x = drawKey(x, HOST_COLOURS.get(index), Cluster.PERMANENT.get(index));
    }
    svg.add("<text x='%d' y='%d' fill='#555'>Each line is one process. A gap is a restart.</text>", x + 20, top + 18);
    top += LEGEND_HEIGHT;
  }

  /** Returns the place of the next key. */
  private int drawKey(int x, String colour, String label) {
    svg.add("<rect x='%d' y='%d' width='12' height='12' fill='%s'/><text x='%d' y='%d'>%s</text>", x, top + 8, colour, x + 16, top + 18, label);
    return x + 34 + label.length() * 13 / 2;
  }

  private void drawLatency(Service service) {
    for (Episode episode : run.episodes()) {
      svg.add("<rect x='%.1f' y='%d' width='%.1f' height='%d' fill='%s'/>", x(episode.beganNanos()), top,
          x(episode.endedNanos()) - x(episode.beganNanos()), ROW_HEIGHT, colourOf(episode.family()));
    }
    drawFrame(service.title(), service.client());
    for (int decade = 0; decade < DECADES.size(); decade++) {
      drawLevel(decade / (DECADES.size() - 1.0), DECADES.get(decade));
    }
    Map<Integer, List<Attempt>> columns = run.attempts().getOrDefault(service, List.of()).stream()
        .collect(Collectors.groupingBy(attempt -> (int) x(attempt.beganNanos()) / COLUMN_WIDTH * COLUMN_WIDTH, TreeMap::new, Collectors.toList()));
    drawLatencyLine(columns, SLOWEST_COLOUR, millis -> millis[millis.length - 1]);
    drawLatencyLine(columns, MEDIAN_COLOUR, millis -> millis[millis.length / 2]);
    String failures = columns.entrySet().stream().filter(column -> !column.getValue().stream().allMatch(Attempt::succeeded))
        .map(column -> "M" + column.getKey() + " " + (top + ROW_HEIGHT + 3) + "h" + COLUMN_WIDTH).collect(Collectors.joining());
    svg.add("<path d='%s' stroke='%s' stroke-width='4'/>", failures, FAILURE_COLOUR);
    top += ROW_HEIGHT + ROW_GAP;
  }

  /** The line has a gap where no call has succeeded. */
  private void drawLatencyLine(Map<Integer, List<Attempt>> columns, String colour, ToDoubleFunction<double[]> choice) {
    StringBuilder path = new StringBuilder();
    int lastX = 0;
    for (Map.Entry<Integer, List<Attempt>> column : columns.entrySet()) {
      double[] millis = column.getValue().stream().filter(Attempt::succeeded)
          .mapToDouble(attempt -> (attempt.endedNanos() - attempt.beganNanos()) / 1e6).sorted().toArray();
      if (millis.length > 0) {
        double share = Math.log10(choice.applyAsDouble(millis)) / (DECADES.size() - 1);
        path.append(point(column.getKey() - lastX == COLUMN_WIDTH, column.getKey(), share));
        lastX = column.getKey();
      }
    }
    drawLine(path, colour, 1);
  }

  private void drawResource(Resource resource) {
    double highest = run.usage().stream().mapToDouble(usage -> usage.amount(resource)).max().orElse(1);
    double step = Math.pow(10, Math.floor(Math.log10(Math.max(10, highest))));
    double scale = Math.ceil(1.1 * highest / step * 2) * step / 2;
    drawFrame(resource.title(), resource.unit());
    drawLevel(0, "0");
    drawLevel(1, Long.toString(Math.round(scale)));
    for (int index = 0; index < Cluster.PERMANENT.size(); index++) {
      StringBuilder path = new StringBuilder();
      long lastPid = 0;
      for (Usage usage : run.usage()) {
        if (usage.host().equals(Cluster.PERMANENT.get(index))) {
          path.append(point(usage.pid() == lastPid, x(usage.timeNanos()), usage.amount(resource) / scale));
          lastPid = usage.pid();
        }
      }
      drawLine(path, HOST_COLOURS.get(index), 1.6);
    }
    top += ROW_HEIGHT + ROW_GAP;
  }

  private void drawFrame(String title, String subtitle) {
    svg.add("<rect x='%d' y='%d' width='%d' height='%d' fill='none' stroke='#bbb'/>", LEFT, top, PLOT_WIDTH, ROW_HEIGHT);
    svg.add("<text x='8' y='%d' font-size='13' font-weight='bold'>%s</text>", top + 30, title);
    svg.add("<text x='8' y='%d' fill='#555'>%s</text>", top + 46, subtitle);
  }

  private void drawLevel(double share, String label) {
    svg.add("<path d='M%d %.1fh%d' stroke='black' stroke-opacity='0.08'/>", LEFT, y(share), PLOT_WIDTH);
    svg.add("<text x='%d' y='%.1f' font-size='10' fill='#555' text-anchor='end'>%s</text>", LEFT - 5, y(share) + 3, label);
  }

  private void drawLine(CharSequence path, String colour, double width) {
    svg.add("<path d='%s' fill='none' stroke='%s' stroke-width='%.1f' stroke-linecap='round' stroke-linejoin='round'/>", path, colour, width);
  }

  private void drawTimeAxis() {
    long minuteNanos = 60_000_000_000L;
    long stepMinutes = lengthNanos / minuteNanos < 15 ? 1 : 5 * Math.max(1, lengthNanos / minuteNanos / 60);
    for (long minutes = stepMinutes; minutes * minuteNanos <= firstNanos + lengthNanos; minutes += stepMinutes) {
      if (minutes * minuteNanos >= firstNanos) {
        svg.add("<text x='%.1f' y='%d' fill='#555' text-anchor='middle'>%d min</text>", x(minutes * minuteNanos), top + 8, minutes);
      }
    }
    top += AXIS_HEIGHT;
  }

  /** A point without a neighbour is a dot. */
  private String point(boolean continuesLine, double x, double share) {
    return String.format(Locale.ROOT, continuesLine ? "L%.0f %.1f" : "M%.0f %.1fh0", x, y(share));
  }

  private double x(long timeNanos) {
    return LEFT + PLOT_WIDTH * Math.clamp((double) (timeNanos - firstNanos) / lengthNanos, 0, 1);
  }

  private double y(double share) {
    return top + ROW_HEIGHT * (1 - Math.clamp(share, 0, 1));
  }

  private static String colourOf(Fault.Family family) {
    return switch (family) {
      case PROCESS -> "#ffe0a3";
      case POWER -> "#f8b9b9";
      case NETWORK -> "#c9e2fa";
      case DISK_OR_CLOCK -> "#c8ebc9";
      case OPERATOR -> "#e0d0f2";
    };
  }

  private static String titleOf(Fault.Family family) {
    return switch (family) {
      case PROCESS -> "kill or pause";
      case POWER -> "power cut";
      case NETWORK -> "partition";
      case DISK_OR_CLOCK -> "disk, log or clock";
      case OPERATOR -> "upgrade";
    };
  }
}
