package io.flotilla.zookeeper.tree;

import io.flotilla.zookeeper.tree.TreeCommand.Login;
import io.flotilla.zookeeper.wire.ErrorCode;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** How sessions begin, move and end, and how containers and TTL znodes end. */
final class Lifecycle {
  /** Bounds the time of one command. The next alarm is then due at once. */
  private static final int MAX_ENDED_PER_SWEEP = 1_000;

  private final Tree tree;

  Lifecycle(Tree tree) {
    this.tree = tree;
  }

  TreeReply open(long index, long leastId, TreeCommand.Open open) {
    if (tree.isClosed()) {
      return new TreeReply.Importing();
    }
    if (open.login().lastZxidSeen() > tree.zxid()) {
      return new TreeReply.Expired();
    }
    if (tree.sessions.count() >= open.maxSessions()) {
      return new TreeReply.TooManySessions();
    }
    long sessionId = Math.max(leastId, tree.sessionIdFloor() + 1);
    if (sessionId > index) {
      tree.raiseSessionIdFloor(sessionId);
    }
    return attached(Session.of(new Attachment(sessionId, index), open.login(), 0));
  }

  /** A late copy can cost the client a reconnect. But its epoch is new, so it never lets an old write through. */
  TreeReply attach(long index, TreeCommand.Attach attach) {
    if (tree.isClosed()) {
      return new TreeReply.Importing();
    }
    Login login = attach.login();
    Optional<Session> found = tree.sessions.get(attach.sessionId())
        .filter(session -> MessageDigest.isEqual(session.login().passwordHash(), login.passwordHash()));
    if (found.isEmpty() || login.lastZxidSeen() > tree.zxid()) {
      return new TreeReply.Expired();
    }
    Session session = found.get();
    if (session.login().token() == login.token()) {
      return new TreeReply.Attached(session.attachment(), tree.zxid());
    }
    return attached(Session.of(new Attachment(session.id(), index), login, session.deadlineMillis()));
  }

  private TreeReply attached(Session session) {
    tree.put(session.renewedAt(tree.timeMillis()));
    return new TreeReply.Attached(session.attachment(), tree.zxid());
  }

  TreeReply renew(TreeCommand.Renew renew) {
    List<Attachment> lost = new ArrayList<>();
    for (Attachment attachment : renew.sessions()) {
      tree.sessions.attachedAs(attachment)
          .ifPresentOrElse(session -> tree.put(session.renewedAt(tree.timeMillis())), () -> lost.add(attachment));
    }
    return new TreeReply.Renewed(lost);
  }

  /** A session that is gone counts as closed, because an earlier copy of this command may have ended it. */
  TreeReply close(TreeCommand.Close close) {
    tree.sessions.attachedAs(close.attachment()).ifPresent(tree::end);
    return tree.sessions.get(close.attachment().sessionId()).isPresent()
        ? new TreeReply.Superseded()
        : new TreeReply.Answers(List.of(Answer.withoutBody(tree.zxid(), ErrorCode.OK)));
  }

  /** Checks the deadlines again, because a renewal or a write may have come between the alarm and this command. */
  TreeReply sweep() {
    new Imports(tree).maybeExpire();
    int ended = 0;
    while (ended < MAX_ENDED_PER_SWEEP && (maybeExpireSession() || maybeDeleteZnode())) {
      ended++;
    }
    return new TreeReply.Done();
  }

  /** The zxid rises last, because it shows a repeated command that nothing is left to do. */
  void endSessionsAndRaise(long zxid) {
    if (tree.zxid() >= zxid) {
      return;
    }
    for (int ended = 0; ended < MAX_ENDED_PER_SWEEP && tree.sessions.count() > 0; ended++) {
      tree.end(tree.sessions.firstDue().orElseThrow());
    }
    if (tree.sessions.count() == 0) {
      tree.beginWriteAt(zxid);
    }
  }

  private boolean maybeExpireSession() {
    Optional<Session> due = tree.sessions.firstDue().filter(session -> session.deadlineMillis() <= tree.timeMillis());
    if (due.isPresent()) {
      tree.end(due.get());
      tree.countExpiry();
    }
    return due.isPresent();
  }

  private boolean maybeDeleteZnode() {
    Optional<Znodes.Due> due = tree.znodes.firstDue().filter(znode -> znode.timeMillis() <= tree.timeMillis());
    if (due.isPresent()) {
      tree.beginWrite();
      tree.delete(due.get().path());
    }
    return due.isPresent();
  }

  /** The earliest time at which a sweep would end something. */
  OptionalLong dueMillis() {
    Optional<Session> session = tree.sessions.firstDue();
    Optional<Znodes.Due> znode = tree.znodes.firstDue();
    if (session.isEmpty() && znode.isEmpty() && tree.subtree.isEmpty()) {
      return OptionalLong.empty();
    }
    long sessionMillis = session.isPresent() ? session.get().deadlineMillis() : Long.MAX_VALUE;
    long znodeMillis = znode.isPresent() ? znode.get().timeMillis() : Long.MAX_VALUE;
    long importMillis = tree.subtree.isPresent() ? tree.subtree.get().deadlineMillis() : Long.MAX_VALUE;
    return OptionalLong.of(Math.min(importMillis, Math.min(sessionMillis, znodeMillis)));
  }
}
