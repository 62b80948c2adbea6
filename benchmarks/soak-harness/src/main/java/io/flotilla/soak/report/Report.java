package io.flotilla.soak.report;

import io.flotilla.soak.check.Finding;
import io.flotilla.soak.host.Time;
import io.flotilla.soak.load.Service;
import io.flotilla.soak.load.Worker.Attempt;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** The page of a run. */
public final class Report {
  private static final String STYLE = """
      body { font: 15px/1.45 sans-serif; color: #1b1b1b; background: white; max-width: 1100px; margin: 2em auto; padding: 0 1em }
      section { overflow-x: auto }
      svg { min-width: 800px }
      table { border-collapse: collapse; width: 100% }
      th, td { text-align: left; vertical-align: top; padding: 0.3em 0.6em; border-bottom: 1px solid #ddd }
      .number { text-align: right; font-variant-numeric: tabular-nums; white-space: nowrap }
      .passed { color: #1b6e20; font-weight: bold }
      .failed, .undecided { color: #b71c1c; font-weight: bold }
      pre { margin: 0; font-size: 12px; white-space: pre-wrap }
      """;

  private final Run run;
  private final Markup page = new Markup();

  private Report(Run run) {
    this.run = run;
  }

  /** Writes {@code report.html}, and its picture also as {@code soak.svg}. */
  public static void write(Run run, Path folder) throws IOException {
    Markup picture = Picture.of(run);
    Files.writeString(folder.resolve("soak.svg"), picture.toString());
    Files.writeString(folder.resolve("report.html"), new Report(run).render(picture));
  }

  private String render(Markup picture) {
    String verdict = run.hasPassed() ? "passed" : "failed";
    page.add("<!DOCTYPE html><html lang='en'><meta charset='utf-8'><meta name='viewport' content='width=device-width'>");
    page.add("<title>Flotilla's soak has %s</title><style>%s</style>", verdict, STYLE);
    page.add("<h1>Flotilla's soak has <span class='%s'>%s</span></h1><p>%s</p>", verdict, verdict, run.method());
    addFindings();
    page.add("<h2>Latency and resources</h2><p>Three of each service's four clients use only one node, so their calls fail while that node");
    page.add("is down. A call on a lock includes waiting for it and holding it.</p><section>%s</section>", picture);
    addServices();
    addEpisodes();
    return page.add("</html>").toString();
  }

  private void addFindings() {
    page.add("<h2>Checks</h2><section><table><tr><th>rule<th>result<th>evidence");
    for (Finding finding : run.findings()) {
      String result = finding.result().name().toLowerCase(Locale.ROOT);
      page.add("<tr><td>%s<td class='%s'>%s", finding.rule(), result, result);
      page.add(finding.evidence().contains("\n") ? "<td><pre>%s</pre>" : "<td>%s", finding.evidence());
    }
    page.add("</table></section>");
  }

  private void addServices() {
    page.add("<h2>Services</h2><section><table><tr><th>service<th class='number'>calls<th class='number'>failed<th class='number'>median");
    page.add("<th class='number'>99th percentile<th class='number'>median recovery<th class='number'>slowest recovery");
    for (Service service : Service.values()) {
      List<Attempt> attempts = run.attempts().getOrDefault(service, List.of());
      double[] millis = attempts.stream().filter(Attempt::succeeded)
          .mapToDouble(attempt -> (attempt.endedNanos() - attempt.beganNanos()) / 1e6).sorted().toArray();
      double[] recoveries = run.episodes().stream().map(episode -> episode.recovery().get(service)).filter(Objects::nonNull)
          .mapToDouble(Report::seconds).sorted().toArray();
      page.add("<tr><td>%s<td class='number'>%,d<td class='number'>%,d", service.title(), attempts.size(), attempts.size() - millis.length);
      page.add("<td class='number'>%.0f ms<td class='number'>%.0f ms", quantile(millis, 0.5), quantile(millis, 0.99));
      page.add("<td class='number'>%.1f s<td class='number'>%.1f s", quantile(recoveries, 0.5), quantile(recoveries, 1));
    }
    page.add("</table></section>");
  }

  private void addEpisodes() {
    page.add("<h2>Faults</h2><p>Recovery is the time from the end of the faults until every client is answered again. It includes the start");
    page.add("of the nodes that have died.</p><section><table><tr><th class='number'>time<th>what has happened");
    page.add("<th class='number'>length<th class='number'>recovery");
    for (Episode episode : run.episodes()) {
      page.add("<tr><td class='number'>%s<td>%s<td class='number'>%.1f s", Time.text(episode.beganNanos()), episode.description(),
          (episode.endedNanos() - episode.beganNanos()) / 1e9);
      if (episode.recovery().size() == Service.values().length) {
        page.add("<td class='number'>%.1f s", seconds(episode.slowestRecovery()));
      } else {
        page.add("<td class='number failed'>none");
      }
    }
    page.add("</table></section>");
  }

  private static double quantile(double[] sorted, double share) {
    return sorted.length == 0 ? Double.NaN : sorted[(int) Math.round(share * (sorted.length - 1))];
  }

  private static double seconds(Duration time) {
    return time.toMillis() / 1000.0;
  }
}
