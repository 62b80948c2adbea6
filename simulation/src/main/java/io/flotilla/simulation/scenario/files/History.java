package io.flotilla.simulation.scenario.files;

import io.flotilla.files.table.Refusal;
import io.flotilla.files.table.TableCommand;
import io.flotilla.files.table.TableReply;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/**
 * Checks that calls are linearizable, without a search. A change takes effect in the model when the first replica applies its
 * command. Any other call must give an answer that the model would have given at some moment between its start and its end.
 */
final class History {
  private static final String LINEARIZABILITY = "Linearizability";

  private final World world;
  private final SortedMap<String, Body> model = new TreeMap<>(Call.KEY_ORDER);
  private final List<Entry> entries = new ArrayList<>();

  History(World world) {
    this.world = world;
  }

  SortedMap<String, Body> model() {
    return Collections.unmodifiableSortedMap(model);
  }

  boolean isIdle() {
    return entries.stream().allMatch(entry -> entry.answer.isDone());
  }

  Entry begin(Call call) {
    Entry entry = new Entry(call, "call-" + entries.size());
    world.line("%s begins: %s", entry.tag, call);
    entries.add(entry);
    entry.notePossibleAnswer();
    return entry;
  }

  /** Returns whether the command was that of a call. */
  boolean onApplied(TableCommand command, TableReply reply) {
    Optional<Entry> sender = entries.stream()
        .filter(entry -> entry.call instanceof Call.Change change && change.isSentAs(command, entry.tag)).findFirst();
    sender.ifPresent(entry -> {
      entry.apply(reply);
      entries.stream().filter(other -> !other.answer.isDone() && other.applied.isEmpty()).forEach(Entry::notePossibleAnswer);
    });
    return sender.isPresent();
  }

  /** One call. */
  final class Entry {
    final Call call;
    final String tag;
    final CompletableFuture<Answer> answer = new CompletableFuture<>();
    private final Set<Answer> possible = new LinkedHashSet<>();
    private Optional<Answer> applied = Optional.empty();

    private Entry(Call call, String tag) {
      this.call = call;
      this.tag = tag;
    }

    private void notePossibleAnswer() {
      Answer now = Answer.of(() -> call.applyTo(new TreeMap<>(model)));
      if (!(call instanceof Call.Change) || now instanceof Answer.Refused) {
        possible.add(now);
      }
    }

    private void apply(TableReply reply) {
      world.check(applied.isEmpty() && answer.getNow(Answer.UNKNOWN).equals(Answer.UNKNOWN), LINEARIZABILITY,
          "%s is applied twice, or after its refusal", call);
      applied = Optional.of(reply instanceof TableReply.Refused(var refusal, _) && call.mayMeet(refusal)
          ? new Answer.Refused(refusal) : Answer.of(() -> call.applyTo(model)));
    }

    /** Only the first end counts. */
    void end(Answer given) {
      if (answer.complete(given)) {
        world.line("%s ends: %s", tag, given);
        boolean isRight = applied.map(given::equals).orElseGet(() -> possible.contains(given) || isPassingRefusal(given));
        world.check(isRight || given.equals(Answer.UNKNOWN), LINEARIZABILITY, "%s ends with %s instead of %s", call, given,
            applied.map(Set::of).orElse(possible));
      }
    }

    private boolean isPassingRefusal(Answer given) {
      return given instanceof Answer.Refused(var refusal)
          && (refusal == Refusal.UNAVAILABLE || refusal == Refusal.FULL || call.mayMeet(refusal));
    }
  }
}
