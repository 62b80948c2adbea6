package io.flotilla.raft.machine;

import io.flotilla.persistence.SnapshotContent;

/** Collects what a consistency check compares between the replicas. See {@link StateMachine#offerForCheck}. */
public interface StateParts {
  /**
   * Adds a part of the state. Replicas compare the parts with the same name, so rename a part when its bytes change.
   *
   * @param name for the operator, such as "keys". Unique within the machine, and independent of the data
   * @param content equal states must write equal bytes, also after a restart or a restore. Another thread writes it at
   *     most once, while further commands are applied
   */
  void add(String name, SnapshotContent content);

  /** Runs the action once the parts are no longer needed, whether they were written or not. Any thread may run it. */
  void afterwards(Runnable release);

  /** The same collection for an inner machine. Its names get the prefix and a slash. */
  default StateParts within(String prefix) {
    StateParts outer = this;
    return new StateParts() {
      @Override
      public void add(String name, SnapshotContent content) {
        outer.add(prefix + "/" + name, content);
      }

      @Override
      public void afterwards(Runnable release) {
        outer.afterwards(release);
      }
    };
  }
}
