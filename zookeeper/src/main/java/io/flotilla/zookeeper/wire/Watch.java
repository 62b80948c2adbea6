package io.flotilla.zookeeper.wire;

import java.util.ArrayList;
import java.util.List;

/** A client's interest in a path. */
public record Watch(Kind kind, String path) {
  /** The first two kinds end with their first event. */
  public enum Kind {
    DATA, CHILDREN, PERSISTENT, RECURSIVE
  }

  public boolean isOneTime() {
    return kind == Kind.DATA || kind == Kind.CHILDREN;
  }

  /** All watches that an event at this path fires. */
  public static List<Watch> firedBy(EventType type, String path) {
    List<Watch> fired = new ArrayList<>();
    fired.add(new Watch(Kind.PERSISTENT, path));
    if (type == EventType.CHILDREN_CHANGED || type == EventType.DELETED) {
      fired.add(new Watch(Kind.CHILDREN, path));
    }
    if (type != EventType.CHILDREN_CHANGED) {
      fired.add(new Watch(Kind.DATA, path));
      for (int end = path.length(); end > 1; end = path.lastIndexOf('/', end - 1)) {
        fired.add(new Watch(Kind.RECURSIVE, path.substring(0, end)));
      }
      fired.add(new Watch(Kind.RECURSIVE, "/"));
    }
    return fired;
  }
}
