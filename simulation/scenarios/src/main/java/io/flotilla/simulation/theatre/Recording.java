package io.flotilla.simulation.theatre;

import io.flotilla.codec.MalformedException;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.WriteCommand;
import io.flotilla.raft.Effect;
import io.flotilla.raft.EntryLog;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.RaftState;
import io.flotilla.raft.Role;
import io.flotilla.raft.Step;
import io.flotilla.raft.Timer;
import io.flotilla.raft.actor.RaftPeer;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Outcome;
import io.flotilla.simulation.scenario.Cue;
import io.flotilla.simulation.scenario.Scenario;
import io.flotilla.simulation.scenario.ScenarioRun;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.Observer;
import io.flotilla.simulation.world.ReadableText;
import io.flotilla.simulation.world.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/**
 * The records of one run. Each is a map that becomes one line of JSON. All but the first have {@code step} and
 * {@code nanos}. The other fields depend on the {@code type}:
 *
 * <ul>
 * <li>{@code run}: {@code scenario}, {@code seed} and {@code nodes}.
 * <li>{@code send}, {@code arrive}, {@code lose}: a message with its {@code id}.
 * <li>{@code replica}: role, term and indexes after a change. {@code log} has the entries starting at index {@code from}.
 *     If {@code continues} is true, earlier entries are kept.
 * <li>{@code timer}: an election timer restarts, and fires between {@code minNanos} and {@code maxNanos}.
 * <li>{@code followers}: a leader's {@code nextIndex} and {@code matchIndex} per follower.
 * <li>{@code fault}, {@code client}: a scenario action, or a completed client call.
 * <li>{@code cue}: a {@code description} of what to watch from this step on.
 * <li>{@code end}: the run's {@code hash} and {@code outcome}: {@code held}, {@code law}, {@code limit}, or {@code script}
 *     if the scenario's own assertion failed.
 * </ul>
 *
 * <p>{@code send}, {@code fault}, {@code client} and log entries have a {@code text}, as in the terminal trace, and a
 * plain-English {@code description}.
 */
public final class Recording implements Observer {
  private static final int MAX_RECORDS = 300_000;
  /** Ends a scenario that waits forever for nodes which the user has crashed. */
  private static final long MAX_STEPS = 5_000_000;
  private static final int MAX_TEXT_LENGTH = 160;
  /** Scenarios check these laws themselves. Their other checks are expectations, which an injected fault may disappoint. */
  private static final Set<String> LAWS_OF_HISTORIES = Set.of("Linearizability", "No cycles", "Bank", "Once only");

  private record Shown(Map<String, Object> fields, EntryLog log) {}

  private final Deque<InjectedFault> faults;
  private final List<Map<String, Object>> records = new ArrayList<>();
  private final Map<String, Shown> replicas = new HashMap<>();
  private final Map<String, Map<String, Object>> followers = new HashMap<>();
  private final Map<String, Optional<Long>> heardNanos = new HashMap<>();
  private World world;
  private boolean isCutShort;

  private Recording(List<InjectedFault> faults) {
    this.faults = new ArrayDeque<>(faults);
  }

  /** Plays the scenario in this thread. Equal arguments give equal records. */
  public static List<Map<String, Object>> of(Scenario scenario, long seed, List<InjectedFault> faults) {
    Recording recording = new Recording(faults);
    return recording.end(ScenarioRun.play(scenario, seed, world -> {
      recording.world = world;
      world.observeWith(recording);
    }));
  }

  /** Seed and hash are texts, because JavaScript rounds large numbers. */
  private List<Map<String, Object>> end(ScenarioRun run) {
    String outcome = run.failure().map(failure -> isCutShort ? "limit" : world.hasFailed() || LAWS_OF_HISTORIES.contains(failure.law()) ? "law" : "script")
        .orElse("held");
    records.addFirst(fields("type", "run", "scenario", run.scenario().id(), "seed", Long.toString(run.seed()),
        "nodes", world.nodes().stream().map(Node::id).toList()));
    records.add(fields("type", "end", "step", run.steps(), "nanos", run.virtualTime().toNanos(), "outcome", outcome,
        "law", run.failure().filter(_ -> !isCutShort).map(ScenarioRun.Failure::law).orElse(""),
        "detail", run.failure().map(failure -> failure.cause().getMessage()).orElse(""), "hash", Long.toHexString(run.traceHash())));
    return records;
  }

  @Override
  public void afterStep() {
    while (!faults.isEmpty() && faults.getFirst().step() < world.kernel().steps()) {
      faults.remove().applyTo(world);
    }
    if (records.size() >= MAX_RECORDS || world.kernel().steps() >= MAX_STEPS) {
      isCutShort = true;
      world.fail(new IllegalStateException("a recording has at most %d records and %d steps".formatted(MAX_RECORDS, MAX_STEPS)));
    }
  }

  @Override
  public void onSent(long id, Node from, Node to, String service, Object message) {
    Object content = message instanceof RaftPeer.PeerMessage raft ? raft.message() : message;
    add(fields("type", "send", "id", id, "from", from.id(), "to", to.id(), "service", service, "message", content.getClass().getSimpleName(),
        "text", textOf(content), "description", Messages.describe(content)));
  }

  @Override
  public void onEnded(long id, boolean hasArrived) {
    add(fields("type", hasArrived ? "arrive" : "lose", "id", id));
  }

  @Override
  public void onEvent(String text) {
    add(Cue.in(text).map(cue -> fields("type", "cue", "text", text, "description", cue))
        .orElseGet(() -> fields("type", "fault", "text", text, "description", Sentences.ofEvent(text))));
  }

  @Override
  public void onClient(String client, String key, Object call, Object outcome) {
    String text = "%s: %s of %s ends as %s".formatted(client, call.getClass().getSimpleName(), key, textOf(outcome));
    add(fields("type", "client", "text", text, "description", Sentences.ofCall(client, key, (Call) call, (Outcome) outcome)));
  }

  @Override
  public void onEarlyAnswer(String node, long index) {
    add(fields("type", "client", "text", "%s: early answer at %d".formatted(node, index),
        "description", "%s has applied entry %d, and answers its own client without the leader's reply.".formatted(node, index)));
  }

  @Override
  public void onReplica(String group, Step step) {
    addState(group, step.next());
    addFollowers(group, step.next());
    addTimer(group, step);
  }

  /**
   * Shows the timer as the paper has it: each message of the leader restarts it. The core only notes the time, and later
   * sets the timer to what is left. The actor draws the delay, so only its bounds are known here.
   */
  private void addTimer(String group, Step step) {
    RaftState state = step.next();
    Optional<Long> heard = state.role() instanceof Role.Follower follower ? follower.heardLeaderNanos() : Optional.empty();
    boolean hasHeardLeader = !heard.equals(heardNanos.put(group + "/" + state.self(), heard)) && heard.isPresent();
    Effect.SetTimer whole =
        new Effect.SetTimer(Timer.ELECTION, state.settings().electionTimeoutMin(), state.settings().electionTimeoutMax());
    if (hasHeardLeader || step.effects().contains(whole)) {
      add(fields("type", "timer", "node", state.self().node(), "group", group, "minNanos", whole.min().toNanos(),
          "maxNanos", whole.max().toNanos()));
    }
  }

  private void addFollowers(String group, RaftState state) {
    Map<String, Object> known = new LinkedHashMap<>();
    if (state.role() instanceof Role.Leader leader) {
      leader.followers().forEach((peer, progress) ->
          known.put(peer.node(), fields("nextIndex", progress.nextIndex(), "matchIndex", progress.matchIndex())));
    }
    Map<String, Object> before = followers.put(group + "/" + state.self(), known);
    if (!known.isEmpty() && !known.equals(before)) {
      add(fields("type", "followers", "node", state.self().node(), "group", group, "followers", known));
    }
  }

  private void addState(String group, RaftState state) {
    EntryLog log = state.log();
    Map<String, Object> fields = fields("type", "replica", "node", state.self().node(), "group", group, "role", state.role().label(),
        "term", state.currentTerm(), "votedFor", state.votedFor().map(PeerId::node).orElse(""), "commitIndex", state.commitIndex(),
        "lastApplied", state.lastApplied(), "snapshotIndex", state.snapshotIndex(), "lastIndex", log.lastIndex());
    Shown before = replicas.put(group + "/" + state.self(), new Shown(Map.copyOf(fields), log));
    long same = log.lastIndex();
    while (same > log.baseIndex() && (before == null || !before.log.covers(same) || before.log.termAt(same) != log.termAt(same))) {
      same--;
    }
    if (before == null || same < log.lastIndex() || !before.fields.equals(fields)) {
      boolean continues = before != null && before.log.covers(same) && before.log.termAt(same) == log.termAt(same);
      fields.put("log", fields("from", same + 1, "continues", continues, "entries", LongStream.rangeClosed(same + 1, log.lastIndex()).mapToObj(log::entry)
          .map(entry -> fields("term", entry.term(), "text", describe(entry), "description", Payloads.entry(entry))).toList()));
      add(fields);
    }
  }

  private static String describe(LogEntry entry) {
    if (!(entry instanceof LogEntry.Command command)) {
      return entry.getClass().getSimpleName();
    }
    try {
      KvCommand decoded = KvCommand.CODEC.decode(command.payload());
      return decoded instanceof WriteCommand(_, _, _, KvRequest.Put put) ? "put %s=%s".formatted(put.key(), textOf(put.value()))
          : textOf(decoded instanceof WriteCommand write ? write.write() : decoded);
    } catch (MalformedException _) {
      return textOf(command.payload()); // It belongs to another state machine.
    }
  }

  private static String textOf(Object value) {
    String text = ReadableText.of(value);
    return text.length() > MAX_TEXT_LENGTH ? text.substring(0, MAX_TEXT_LENGTH) + "..." : text;
  }

  private void add(Map<String, Object> record) {
    record.putAll(fields("step", world.kernel().steps(), "nanos", world.nowNanos()));
    records.add(record);
  }

  private static Map<String, Object> fields(Object... namesAndValues) {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
    }
    return fields;
  }
}
