package io.flotilla.http;

import io.flotilla.metrics.LoadMeter;
import org.apache.pekko.actor.typed.ActorSystem;

/**
 * What the routes of one server share, above all its limits of memory and of waiting requests.
 *
 * @param load measures the requests of clients for the console's charts
 */
public record HttpContext(HttpSettings settings, ByteBudget budget, Bodies bodies, ReadAnswers reads, Watchers watchers,
    LoadMeter load, ActorSystem<?> system) {
  public static HttpContext of(ActorSystem<?> system, HttpSettings settings, LoadMeter load) {
    ByteBudget budget = new ByteBudget(settings.maxRequestBytesInFlight());
    return new HttpContext(settings, budget, new Bodies(settings, budget, system.executionContext()),
        new ReadAnswers(budget), new Watchers(settings.maxWatchers()), load, system);
  }

  public LineAnswer lineAnswer(int lines) {
    return new LineAnswer(system, budget, lines);
  }
}
