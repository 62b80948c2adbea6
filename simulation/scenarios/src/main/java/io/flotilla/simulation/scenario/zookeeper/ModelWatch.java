package io.flotilla.simulation.scenario.zookeeper;

import java.util.Optional;
import org.apache.zookeeper.data.Stat;

/** A watch, as its client knows it. */
record ModelWatch(Kind kind, String path) implements Comparable<ModelWatch> {
  /** {@code ABSENT} is a data watch on a znode that did not exist. */
  enum Kind {
    DATA, ABSENT, CHILDREN, PERSISTENT, RECURSIVE
  }

  /** The watch that begins with an answer. */
  static Optional<ModelWatch> setBy(Op op, int error) {
    boolean isOk = error == Wire.OK;
    return Optional.ofNullable(switch (op) {
      case Op.Exists(var path, var watches) when watches -> new ModelWatch(isOk ? Kind.DATA : Kind.ABSENT, path);
      case Op.GetData(var path, var watches) when watches && isOk -> new ModelWatch(Kind.DATA, path);
      case Op.GetChildren(var path, var watches) when watches && isOk -> new ModelWatch(Kind.CHILDREN, path);
      case Op.AddWatch(var path, var isRecursive) -> new ModelWatch(isRecursive ? Kind.RECURSIVE : Kind.PERSISTENT, path);
      default -> null;
    });
  }

  boolean isFiredBy(Event event) {
    boolean isHere = event.path().equals(path);
    boolean isOfChildren = event.type() == Event.Type.CHILDREN_CHANGED;
    return switch (kind) {
      case DATA, ABSENT -> isHere && !isOfChildren;
      case CHILDREN     -> isHere && (isOfChildren || event.type() == Event.Type.DELETED);
      case PERSISTENT   -> isHere;
      case RECURSIVE    -> (isHere || path.equals("/") || event.path().startsWith(path + "/")) && !isOfChildren;
    };
  }

  boolean isEndedBy(Event event) {
    return kind != Kind.PERSISTENT && kind != Kind.RECURSIVE && isFiredBy(event);
  }

  /** The event that the watch gets if it began after {@code sinceZxid}, and is set again in this tree. */
  Optional<Event> missedIn(ModelTree tree, long sinceZxid) {
    Optional<Stat> stat = tree.stat(path);
    Optional<Event.Type> type = switch (kind) {
      case DATA, CHILDREN -> stat.isEmpty() ? Optional.of(Event.Type.DELETED) : changeOf(stat.get(), sinceZxid);
      case ABSENT -> stat.map(_ -> Event.Type.CREATED);
      case PERSISTENT, RECURSIVE -> Optional.empty();
    };
    return type.map(missed -> new Event(Event.MISSED, missed, path));
  }

  private Optional<Event.Type> changeOf(Stat stat, long sinceZxid) {
    return kind == Kind.DATA
        ? Optional.of(Event.Type.DATA_CHANGED).filter(_ -> stat.getMzxid() > sinceZxid)
        : Optional.of(Event.Type.CHILDREN_CHANGED).filter(_ -> stat.getPzxid() > sinceZxid);
  }

  @Override
  public int compareTo(ModelWatch other) {
    return kind == other.kind ? path.compareTo(other.path) : kind.compareTo(other.kind);
  }
}
