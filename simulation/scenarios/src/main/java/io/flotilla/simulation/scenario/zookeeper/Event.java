package io.flotilla.simulation.scenario.zookeeper;

import org.apache.zookeeper.proto.WatcherEvent;

/** A change of the model, or an event that a client has got. */
record Event(long zxid, Type type, String path) {
  /** The zxid of an event that a client has missed while it was away. */
  static final long MISSED = -1;

  /** In the order of their numbers, from 1. */
  enum Type {
    CREATED, DELETED, DATA_CHANGED, CHILDREN_CHANGED
  }

  static Event of(long zxid, WatcherEvent sent) {
    return new Event(zxid, Type.values()[sent.getType() - 1], sent.getPath());
  }
}
