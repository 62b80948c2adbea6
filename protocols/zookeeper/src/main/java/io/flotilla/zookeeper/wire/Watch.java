package io.flotilla.zookeeper.wire;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;

/** A client's interest in a path. */
public record Watch(Kind kind, String path) {
  /** The first two kinds end with their first event. */
  public enum Kind {
    DATA, CHILDREN, PERSISTENT, RECURSIVE
  }

  public boolean isOneTime() {
    return kind == Kind.DATA || kind == Kind.CHILDREN;
  }

  /**
   * The watches that an event at this path fires.
   *
   * @param isRecursiveLength whether any recursive watch has a path of this length. A copy of each ancestor would take quadratic time
   */
  public static List<Watch> firedBy(EventType type, String path, IntPredicate isRecursiveLength) {
    List<Watch> fired = new ArrayList<>();
    fired.add(new Watch(Kind.PERSISTENT, path));
    if (type == EventType.CHILDREN_CHANGED || type == EventType.DELETED) {
      fired.add(new Watch(Kind.CHILDREN, path));
    }
    if (type != EventType.CHILDREN_CHANGED) {
      fired.add(new Watch(Kind.DATA, path));
      for (int end = path.length(); end > 1; end = path.lastIndexOf('/', end - 1)) {
        if (isRecursiveLength.test(end)) {
          fired.add(new Watch(Kind.RECURSIVE, path.substring(0, end)));
        }
      }
      fired.add(new Watch(Kind.RECURSIVE, "/"));
    }
    return fired;
  }
}
