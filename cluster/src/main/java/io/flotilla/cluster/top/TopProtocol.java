package io.flotilla.cluster.top;

import io.flotilla.cluster.throttle.Waits;
import io.flotilla.codec.Since;
import io.flotilla.text.Printable;
import io.flotilla.traffic.RequestMonitor;
import io.flotilla.traffic.Usage;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/** The question for a node's busiest clients and keys. */
public sealed interface TopProtocol {
  /** The name of the answering actor under the user guardian. */
  String NAME = "top";
  /** The rows of each dimension in an answer. This keeps it below 200 KB. */
  int MAX_ROWS = 100;

  @Since(6)
  record GetTraffic(Ranking ranking, ActorRef<Traffic> replyTo) implements TopProtocol {}

  /** The busiest, and the users whose requests have waited for admission. */
  @Since(6)
  record Traffic(Busiest busiest, List<Waits> throttled) implements TopProtocol {
    public Traffic {
      throttled = List.copyOf(throttled);
    }
  }

  /** The names are escaped, because a key that is not UTF-8 would survive neither this message nor JSON. */
  @Since(5)
  record Busiest(Duration window, List<Usage> rows) implements TopProtocol {
    public Busiest {
      rows = List.copyOf(rows);
    }

    static Busiest of(RequestMonitor.Report report, Ranking ranking) {
      return new Busiest(report.window(), ranking.select(report.rows(), MAX_ROWS).stream().map(Busiest::escaped).toList());
    }

    private static Usage escaped(Usage row) {
      return new Usage(row.port(), row.dimension(), Printable.line(row.name()), row.requests(), row.bytes());
    }
  }
}
