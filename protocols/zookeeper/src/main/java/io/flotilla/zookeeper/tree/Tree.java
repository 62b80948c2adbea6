package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.wire.Acl;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.EventType;
import io.flotilla.zookeeper.wire.Identity;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The whole replicated state. Each change leaves a step in an undo list. So a failed {@code multi} can be taken back, and so can a
 * command that has thrown an exception.
 */
final class Tree {
  Znodes znodes;
  final Sessions sessions;
  /** Only {@link Imports} changes these three. It needs no undo list. */
  ImportAttempt attempt = ImportAttempt.NONE;
  Znodes imported = new Znodes();
  Optional<StagedSubtree> subtree = Optional.empty();

  /** The zxids at which subtrees have appeared, by their paths. Their znodes keep older zxids. Empty below level 8. */
  final NavigableMap<String, Long> importZxids = new TreeMap<>();

  private final List<Runnable> undo = new ArrayList<>();
  private final List<TreeChange> changes = new ArrayList<>();
  private Counters counters;
  private long sessionIdFloor;
  /** Present from its level on. */
  private Optional<Quotas> quotas = Optional.empty();

  /**
   * The numbers of a tree.
   *
   * @param zxid counts the successful writes
   * @param timeMillis the group's time at the latest command
   */
  record Counters(long zxid, long timeMillis, long expiredSessions) {}

  Tree(Znodes znodes, Sessions sessions, Counters counters) {
    this.znodes = znodes;
    this.sessions = sessions;
    this.counters = counters;
  }

  /** A tree with the four znodes of a new ZooKeeper, and with their odd versions. */
  static Tree initial() {
    Znode empty = Znode.of(Optional.of(new byte[0]), Acl.OPEN, ZnodeKind.PERSISTENT, new Znode.Stamp(0, 0), 0);
    Znodes znodes = new Znodes();
    znodes.set(Paths.ROOT, Optional.of(empty.withChildren(new Znode.Children(1, 0, 0), 0)));
    znodes.set(Paths.RESERVED, Optional.of(empty.withChildren(new Znode.Children(2, 0, 0), 0)));
    znodes.set(Paths.QUOTA, Optional.of(empty));
    znodes.set(Paths.CONFIG, Optional.of(empty.withAcl(List.of(new Acl(Acl.READ, Identity.ANYONE)), -1)));
    return new Tree(znodes, new Sessions(), new Counters(0, 0, 0));
  }

  /** From now on, each change keeps the use of its quota. */
  Quotas useQuotas() {
    quotas = Optional.of(new Quotas(this));
    return quotas.get();
  }

  Optional<Quotas> quotas() {
    return quotas;
  }

  /** An import of the whole tree keeps sessions and backups out. */
  boolean isClosed() {
    return attempt.isLoading() && subtree.isEmpty();
  }

  Counters counters() {
    return counters;
  }

  long zxid() {
    return counters.zxid();
  }

  long timeMillis() {
    return counters.timeMillis();
  }

  /** The latest session id that exceeded the index of its entry, or 0. Below level 7, no id does. */
  long sessionIdFloor() {
    return sessionIdFloor;
  }

  void raiseSessionIdFloor(long sessionId) {
    long previous = sessionIdFloor;
    sessionIdFloor = sessionId;
    undo.add(() -> sessionIdFloor = previous);
  }

  Znode existing(String path) throws Refusal {
    return znodes.get(path).orElseThrow(() -> new Refusal(ErrorCode.NO_NODE));
  }

  void setTime(long timeMillis) {
    setCounters(new Counters(zxid(), timeMillis, counters.expiredSessions()));
  }

  /** The following changes have the next zxid. */
  void beginWrite() {
    beginWriteAt(0);
  }

  /** The same, but the zxid jumps to this one if it is lower. */
  void beginWriteAt(long leastZxid) {
    setCounters(new Counters(Math.max(zxid() + 1, leastZxid), timeMillis(), counters.expiredSessions()));
  }

  /** Ends an import. It announces no changes, because there is no session that could have a watch. */
  void replaceZnodes(Znodes next, long zxid) {
    Znodes previous = znodes;
    znodes = next;
    undo.add(() -> znodes = previous);
    quotas.ifPresent(Quotas::recountAll);
    setCounters(new Counters(zxid, timeMillis(), counters.expiredSessions()));
  }

  void noteImport(String target) {
    importZxids.put(target, zxid());
    undo.add(() -> importZxids.remove(target));
  }

  private void forgetImport(String path) {
    Long zxid = importZxids.remove(path);
    if (zxid != null) {
      undo.add(() -> importZxids.put(path, zxid));
    }
  }

  /** The paths of the subtrees that have appeared after this zxid. */
  List<String> importedAfter(long zxid) {
    return importZxids.entrySet().stream().filter(entry -> entry.getValue() > zxid).map(Map.Entry::getKey).toList();
  }

  void countExpiry() {
    setCounters(new Counters(zxid(), timeMillis(), counters.expiredSessions() + 1));
  }

  private void setCounters(Counters next) {
    Counters previous = counters;
    counters = next;
    undo.add(() -> counters = previous);
  }

  void create(String path, Znode znode, Znode parent) {
    String parentPath = Paths.parentOf(path);
    put(path, znode);
    put(parentPath, parent.withChildCreated(zxid()));
    quotas.ifPresent(kept -> kept.onChange(path, znode.dataBytes(), 1));
    announce(EventType.CREATED, path, znode);
    announce(EventType.CHILDREN_CHANGED, parentPath, parent);
  }

  /** The znode must exist, and have no children. */
  void delete(String path) {
    String parentPath = Paths.parentOf(path);
    Znode parent = znodes.get(parentPath).orElseThrow();
    Znode znode = setZnode(path, Optional.empty()).orElseThrow();
    forgetImport(path);
    put(parentPath, parent.withChildDeleted(zxid(), timeMillis()));
    quotas.ifPresent(kept -> kept.onChange(path, -znode.dataBytes(), -1));
    announce(EventType.DELETED, path, znode);
    announce(EventType.CHILDREN_CHANGED, parentPath, parent);
  }

  /** The znode must exist. */
  void setData(String path, Znode next) {
    Znode previous = setZnode(path, Optional.of(next)).orElseThrow();
    quotas.ifPresent(kept -> kept.onChange(path, (long) next.dataBytes() - previous.dataBytes(), 0));
    announce(EventType.DATA_CHANGED, path, next);
  }

  void put(String path, Znode znode) {
    setZnode(path, Optional.of(znode));
  }

  private Optional<Znode> setZnode(String path, Optional<Znode> next) {
    Optional<Znode> previous = znodes.set(path, next);
    undo.add(() -> znodes.set(path, previous));
    return previous;
  }

  void announce(EventType type, String path, Znode znode) {
    changes.add(new TreeChange(zxid(), type, path, znode.acl()));
    undo.add(changes::removeLast);
  }

  void put(Session session) {
    setSession(session.id(), Optional.of(session));
  }

  /** A full group accepts deletes, and keeps their answers. Without a limit, those of many sessions could exhaust the heap. */
  void forgetAnswersAbove(long limitBytes) {
    while (sessions.largeAnswerBytes() > limitBytes) {
      Session oldest = sessions.withOldestLargeAnswers();
      put(oldest.withRun(oldest.lastNumber(), List.of()));
    }
  }

  /** Ends a session and its ephemeral znodes with one zxid. */
  void end(Session session) {
    beginWrite();
    List.copyOf(znodes.ephemeralsOf(session.id())).forEach(this::delete);
    setSession(session.id(), Optional.empty());
  }

  private void setSession(long id, Optional<Session> next) {
    Optional<Session> previous = sessions.set(id, next);
    undo.add(() -> sessions.set(id, previous));
  }

  /** A point to which {@link #rollBack} can return, until the next {@link #commit}. */
  int savepoint() {
    return undo.size();
  }

  void rollBack(int savepoint) {
    while (undo.size() > savepoint) {
      undo.removeLast().run();
    }
  }

  /** Makes the changes final, and returns them. */
  List<TreeChange> commit() {
    List<TreeChange> committed = List.copyOf(changes);
    changes.clear();
    undo.clear();
    return committed;
  }
}
