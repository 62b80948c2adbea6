package io.flotilla.scenarios.zookeeper.comparison;

import io.flotilla.zookeeper.wire.Opcode;
import io.flotilla.zookeeper.wire.Watch;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zookeeper.Watcher.Event.EventType;

/** What was equal at both servers, as short facts such as {@code DELETE -111}. */
final class Coverage {
  static final String CALL = "a call";
  static final String EVENT = "an event";

  private final Set<String> facts = new TreeSet<>();
  private long calls;
  private long events;

  static String nameOf(int opcode) {
    return Opcode.of(opcode).map(Opcode::name).orElse("UNKNOWN");
  }

  static String answer(int opcode, int code) {
    return nameOf(opcode) + " " + code;
  }

  static String part(int opcode, int code) {
    return "part " + answer(opcode, code);
  }

  static String scheme(String scheme) {
    return "scheme " + scheme;
  }

  /** An event without a zxid is one that {@code setWatches} has found to be missed. */
  static String event(EventType type, long zxid) {
    return (zxid < 0 ? "missed " : "event ") + type;
  }

  static String watch(Watch.Kind kind, EventType type) {
    return kind + " " + type;
  }

  synchronized void add(Transcript transcript) {
    for (Line line : transcript.lines()) {
      facts.addAll(line.facts());
      calls += line.facts().contains(CALL) ? 1 : 0;
      events += line.facts().contains(EVENT) ? 1 : 0;
    }
  }

  synchronized boolean has(String fact) {
    return facts.contains(fact);
  }

  @Override
  public synchronized String toString() {
    return calls + " calls and " + events + " events";
  }
}
