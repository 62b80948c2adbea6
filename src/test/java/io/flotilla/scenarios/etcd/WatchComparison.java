package io.flotilla.scenarios.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import tools.jackson.databind.JsonNode;

/** The same stream of watchers at Flotilla and at etcd. It adds what it has seen to the outcomes. */
final class WatchComparison implements AutoCloseable {
  private final WatchTranscript ours;
  private final WatchTranscript theirs;
  private final Set<String> outcomes;
  private final String name;

  WatchComparison(GrpcClient ourClient, GrpcClient theirClient, Set<String> outcomes, String name) {
    ours = new WatchTranscript(ourClient);
    theirs = new WatchTranscript(theirClient);
    this.outcomes = outcomes;
    this.name = name;
  }

  static String cancellationOf(long id) {
    return "{'cancel_request':{'watch_id':%d}}".formatted(id);
  }

  /** Sends the requests without a pause, and returns the first response that is no event. */
  JsonNode compareAnswers(String... requests) {
    List<JsonNode> answers = ours.ask(List.of(requests));
    assertThat(answers).as("%s: %s", name, List.of(requests)).isEqualTo(theirs.ask(List.of(requests)));
    answers.subList(0, answers.size() - 1).forEach(answer -> outcomes.add(
        answer.path("cancel_reason").asString(answer.has("created") ? "created watcher" : "cancelled watcher")));
    return answers.getFirst();
  }

  /** Only Flotilla is asked for progress, because etcd's answer differs by version while a watcher lags. */
  void compareEvents(long revision) {
    assertThat(ours.askForProgress().path("header").path("revision").asLong()).as("%s: progress", name)
        .isEqualTo(revision);
    theirs.catchUpWith(ours);
    SortedMap<Long, List<JsonNode>> events = ours.takeReceived();
    assertThat(events).as("%s: the events up to revision %d", name, revision).isEqualTo(theirs.takeReceived());
    events.values().forEach(items -> outcomes.add(items.getLast().has("compact_revision") ? "compacted watcher" : "events"));
  }

  /** No watcher may lag. */
  void compareProgress() {
    assertThat(ours.askForProgress()).as(name).isEqualTo(theirs.askForProgress());
  }

  /**
   * etcd catches up with a new watcher within 100 ms, and ends it if a compaction comes first. Only an event proves that
   * it has.
   */
  void cancelSilentWatchers() {
    compareAnswers(ours.silentIds().stream().map(WatchComparison::cancellationOf).toArray(String[]::new));
  }

  List<Long> laterIds() {
    return ours.laterIds();
  }

  @Override
  public void close() {
    ours.close();
    theirs.close();
  }
}
