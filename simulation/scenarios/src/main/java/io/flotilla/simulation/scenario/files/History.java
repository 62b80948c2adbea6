package io.flotilla.simulation.scenario.files;

import io.flotilla.files.namespace.NamespaceCommand;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;

/**
 * Checks that calls are linearizable, without a search. A change takes effect in the model when the first replica applies its
 * command. Any other call must give an answer that the model would have given at some moment between its start and its end.
 */
final class History {
  private static final String LINEARIZABILITY = "Linearizability";
  private static final String RECORDS_LAND_ONCE = "Records land once";
  private static final String WHOLE_FOLDERS = "Whole folders";

  private final World world;
  private final LatestNamespace namespace;
  private final Model model = new Model();
  private final List<Entry> entries = new ArrayList<>();

  History(World world, LatestNamespace namespace) {
    this.world = world;
    this.namespace = namespace;
  }

  SortedMap<String, Body> model() {
    return model.objects();
  }

  boolean isCopying() {
    return model.snapshotInProgress().isPresent();
  }

  boolean isIdle() {
    return !isCopying() && entries.stream().allMatch(entry -> entry.answer.isDone());
  }

  Entry begin(Call call) {
    Entry entry = new Entry(call, "call-" + entries.size());
    world.line("%s begins: %s", entry.tag, call);
    entries.add(entry);
    entry.notePossibleAnswer();
    return entry;
  }

  /** Returns whether the command was that of a call, or has ended a snapshot. */
  boolean onApplied(NamespaceCommand command, NamespaceReply reply) {
    Optional<Entry> sender = entries.stream()
        .filter(entry -> entry.call instanceof Call.Change change && change.isSentAs(command, entry.tag)).findFirst();
    sender.ifPresent(entry -> entry.apply(reply));
    boolean isAboutFolders = isCopying() || command instanceof NamespaceCommand.Repeatable;
    boolean hasChanged = model.maybeEndSnapshot(namespace) || sender.isPresent();
    if (command instanceof NamespaceCommand.Append) {
      compareListings(RECORDS_LAND_ONCE);
    } else if (isAboutFolders) {
      compareListings(WHOLE_FOLDERS);
    }
    if (hasChanged) {
      entries.stream().filter(other -> !other.answer.isDone() && !other.isApplied()).forEach(Entry::notePossibleAnswer);
    }
    return hasChanged;
  }

  /** A client could get this listing, even if none asks at this moment. */
  private void compareListings(String law) {
    List<?> listed = namespace.objects().stream().map(object -> List.of(object.key(), object.sizeBytes(), object.etag())).toList();
    List<?> expected = model().entrySet().stream()
        .map(object -> List.of(object.getKey(), object.getValue().sizeBytes(), object.getValue().etag())).toList();
    world.check(listed.equals(expected), law, "the namespace lists %s instead of %s", listed, expected);
  }

  /** One call, or one attempt of a {@link StampedCall}. */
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

    boolean isApplied() {
      return applied.isPresent();
    }

    private void notePossibleAnswer() {
      Answer now = model.predict(call);
      if (!(call instanceof Call.Change) || now instanceof Answer.Refused) {
        possible.add(now);
      }
    }

    private void apply(NamespaceReply reply) {
      world.check(applied.isEmpty() && answer.getNow(Answer.UNKNOWN).equals(Answer.UNKNOWN), LINEARIZABILITY,
          "%s is applied twice, or after its refusal", call);
      if (isCopying() && reply instanceof NamespaceReply.Refused(var refusal, _) && refusal == Refusal.FROZEN) {
        possible.add(new Answer.Refused(refusal)); // The node sends the command again, until its time limit.
      } else {
        applied = Optional.of(model.apply(call, reply));
      }
    }

    /** Only the first end counts. */
    void end(Answer given) {
      if (answer.complete(given)) {
        world.line("%s ends: %s", tag, given);
        boolean isRight = applied.map(given::equals).orElseGet(() -> possible.contains(given) || isPassingRefusal(given));
        String law = call instanceof StampedCall.Append ? RECORDS_LAND_ONCE : LINEARIZABILITY;
        world.check(isRight || given.equals(Answer.UNKNOWN), law, "%s ends with %s instead of %s", call, given,
            applied.map(Set::of).orElse(possible));
        world.check(given instanceof Answer.Refused || !model.snapshotInProgress().equals(Optional.of(call)), LINEARIZABILITY,
            "%s succeeds before it is complete", call);
      }
    }

    private boolean isPassingRefusal(Answer given) {
      return given instanceof Answer.Refused(var refusal)
          && (refusal == Refusal.UNAVAILABLE || refusal == Refusal.FULL || call.mayMeet(refusal));
    }
  }
}
