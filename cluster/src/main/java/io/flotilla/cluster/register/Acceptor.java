package io.flotilla.cluster.register;

import io.flotilla.cluster.register.AcceptorProtocol.Answer;
import io.flotilla.cluster.register.AcceptorProtocol.ListedName;
import io.flotilla.cluster.register.AcceptorProtocol.Question;
import io.flotilla.cluster.register.AcceptorProtocol.Room;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The rules and the table of one acceptor. It uses no disk, clock or actor. The caller must make the
 * {@linkplain #takeChanges changes} durable before it sends any answer that was given after them.
 */
final class Acceptor {
  /** So many of the longest names are about 140 KiB. */
  static final int PAGE_NAMES = 500;

  private record Slot(Ballot promised, Ballot accepted, Optional<RegisterContent> content) {
    static final Slot EMPTY = new Slot(Ballot.NONE, Ballot.NONE, Optional.empty());

    boolean hasValue() {
      return content.filter(RegisterContent::hasValue).isPresent();
    }
  }

  private final RegisterLimits limits;
  private final NavigableMap<String, Slot> slots = new TreeMap<>();
  private final List<AcceptorChange> changes = new ArrayList<>();
  private RegisterEpoch epoch = RegisterEpoch.NONE;
  private int values;

  Acceptor(RegisterLimits limits) {
    this.limits = limits;
  }

  /** Answers for this node with this data folder. */
  AcceptorProtocol.Reply answer(AcceptorProtocol.Ask ask, String node, String folderId, boolean hasDiskRoom) {
    Optional<AcceptorId> self = ask.epoch().find(node, folderId);
    if (ask.epoch().number() > epoch.number()) {
      enter(ask.epoch(), epoch.find(node, folderId), self);
    }
    boolean takesPart = self.isPresent() && ask.epoch().number() >= epoch.number();
    return new AcceptorProtocol.Reply(ask.id(), self.orElseGet(() -> new AcceptorId(node, folderId, 0)),
        takesPart ? answer(ask.question(), hasDiskRoom) : new Answer.OtherEpoch(epoch));
  }

  private Answer answer(Question question, boolean hasDiskRoom) {
    return switch (question) {
      case Question.Read(var name) -> holds(name, hasDiskRoom);
      case Question.Prepare prepare -> onPrepare(prepare, hasDiskRoom);
      case Question.Accept accept -> onAccept(accept);
      case Question.ListNames(var after) -> onListNames(after);
      case Question.Count _ -> new Answer.Counted(slots.size() - values);
      case Question.Forget(var tombstones) -> onForget(tombstones);
    };
  }

  /** A node that has left drops its table. Otherwise it could bring back a value whose tombstone was removed meanwhile. */
  private void enter(RegisterEpoch next, Optional<AcceptorId> before, Optional<AcceptorId> after) {
    if (before.isPresent() && !before.equals(after)) {
      change(new AcceptorChange.Emptied());
    }
    if (before.isPresent() || after.isPresent()) {
      change(new AcceptorChange.Entered(next));
    }
  }

  private Answer onPrepare(Question.Prepare prepare, boolean hasDiskRoom) {
    boolean isCrowded = slots.size() >= limits.maxNames() && !slots.containsKey(prepare.name());
    if (isCrowded && !prepare.isSweep()) {
      return new Answer.Crowded();
    }
    Ballot promised = slot(prepare.name()).promised();
    if (!prepare.ballot().isAbove(promised)) {
      return new Answer.Refused(promised);
    }
    change(new AcceptorChange.Promised(prepare.name(), prepare.ballot()));
    return holds(prepare.name(), hasDiskRoom);
  }

  private Answer onAccept(Question.Accept accept) {
    Ballot promised = slot(accept.name()).promised();
    if (promised.isAbove(accept.ballot())) {
      return new Answer.Refused(promised);
    }
    if (!slot(accept.name()).accepted().equals(accept.ballot())) { // A repeated question must not cost another sync.
      change(new AcceptorChange.Accepted(accept.name(), accept.ballot(), accept.content()));
    }
    return new Answer.Done();
  }

  private Answer onListNames(String after) {
    List<ListedName> page = slots.tailMap(after, false).entrySet().stream().limit(PAGE_NAMES)
        .map(slot -> new ListedName(slot.getKey(), slot.getValue().accepted(), slot.getValue().hasValue())).toList();
    return new Answer.Names(page, page.size() == PAGE_NAMES);
  }

  private Answer onForget(SortedMap<String, Ballot> tombstones) {
    tombstones.forEach((name, ballot) -> {
      if (slot(name).promised().equals(ballot)) {
        change(new AcceptorChange.Forgot(name));
      }
    });
    return new Answer.Done();
  }

  private Answer holds(String name, boolean hasDiskRoom) {
    Room inTable = values < limits.maxValues() ? Room.ENOUGH : Room.NO_NEW_VALUES;
    Slot slot = slot(name);
    return new Answer.Holds(slot.accepted(), slot.content(), hasDiskRoom ? inTable : Room.DISK_FULL);
  }

  private Slot slot(String name) {
    return slots.getOrDefault(name, Slot.EMPTY);
  }

  private void change(AcceptorChange change) {
    changes.add(change);
    apply(change);
  }

  /** Also replays a stored change. */
  void apply(AcceptorChange change) {
    switch (change) {
      case AcceptorChange.Entered(var next) -> epoch = next;
      case AcceptorChange.Emptied _ -> {
        slots.clear();
        values = 0;
      }
      case AcceptorChange.Promised(var name, var ballot) ->
          slots.put(name, new Slot(ballot, slot(name).accepted(), slot(name).content()));
      case AcceptorChange.Accepted(var name, var ballot, var content) -> {
        values += (content.hasValue() ? 1 : 0) - (slot(name).hasValue() ? 1 : 0);
        slots.put(name, new Slot(ballot, ballot, Optional.of(content)));
      }
      case AcceptorChange.Forgot(var name) -> slots.remove(name);
    }
  }

  /** The changes since the last call. */
  List<AcceptorChange> takeChanges() {
    List<AcceptorChange> taken = List.copyOf(changes);
    changes.clear();
    return taken;
  }

  /** The changes that build the present table from an empty one. */
  List<AcceptorChange> table() {
    List<AcceptorChange> all = new ArrayList<>();
    slots.forEach((name, slot) -> {
      slot.content().ifPresent(content -> all.add(new AcceptorChange.Accepted(name, slot.accepted(), content)));
      if (slot.promised().isAbove(slot.accepted())) {
        all.add(new AcceptorChange.Promised(name, slot.promised()));
      }
    });
    return all;
  }

  RegisterEpoch epoch() {
    return epoch;
  }

  int names() {
    return slots.size();
  }
}
