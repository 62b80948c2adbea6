package io.flotilla.zookeeper.tree;

import io.flotilla.raft.machine.CopyOnWriteTree;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;

/** The sessions by id and by deadline. */
final class Sessions {
  /** Answers up to this size are always kept. It is a part of the stored format, because old logs are replayed. */
  private static final int SMALL_ANSWER_BYTES = 256;

  private final CopyOnWriteTree<Session> byId = new CopyOnWriteTree<>();
  private final NavigableSet<Session> byDeadline = new TreeSet<>(Sessions::compareDeadlines);
  private final NavigableSet<Session> withLargeAnswers =
      new TreeSet<>(Comparator.<Session>comparingLong(session -> session.lastAnswers().getLast().zxid()).thenComparingLong(Session::id));
  private long sizeBytes;
  private long largeAnswerBytes;

  Optional<Session> get(long id) {
    return Optional.ofNullable(byId.get(keyOf(id)));
  }

  /** The session, if it still belongs to this connection. */
  Optional<Session> attachedAs(Attachment attachment) {
    return get(attachment.sessionId()).filter(session -> session.attachment().epoch() == attachment.epoch());
  }

  /** Why {@link #attachedAs} is empty. */
  TreeReply whyNotAttached(Attachment attachment) {
    return get(attachment.sessionId()).isPresent() ? new TreeReply.Superseded() : new TreeReply.Expired();
  }

  /** Stores or removes a session, and returns the previous one. */
  Optional<Session> set(long id, Optional<Session> next) {
    Optional<Session> previous = Optional.ofNullable(next.isPresent() ? byId.put(keyOf(id), next.get()) : byId.remove(keyOf(id)));
    previous.ifPresent(this::unindex);
    next.ifPresent(this::index);
    return previous;
  }

  private static int compareDeadlines(Session one, Session other) {
    int byTime = Long.compare(one.deadlineMillis(), other.deadlineMillis());
    return byTime == 0 ? Long.compare(one.id(), other.id()) : byTime;
  }

  private void index(Session session) {
    byDeadline.add(session);
    sizeBytes += session.sizeBytes();
    if (session.answerBytes() > SMALL_ANSWER_BYTES) {
      withLargeAnswers.add(session);
      largeAnswerBytes += session.answerBytes();
    }
  }

  private void unindex(Session session) {
    byDeadline.remove(session);
    sizeBytes -= session.sizeBytes();
    if (session.answerBytes() > SMALL_ANSWER_BYTES) {
      withLargeAnswers.remove(session);
      largeAnswerBytes -= session.answerBytes();
    }
  }

  long largeAnswerBytes() {
    return largeAnswerBytes;
  }

  Session withOldestLargeAnswers() {
    return withLargeAnswers.getFirst();
  }

  /** Passes the sessions to the visitor in the order of their ids, from {@code start} on, until it returns false. */
  void visitFrom(long start, Predicate<Session> visitor) {
    byId.scan(keyOf(start), (_, session) -> visitor.test(session));
  }

  Optional<Session> firstDue() {
    return byDeadline.isEmpty() ? Optional.empty() : Optional.of(byDeadline.getFirst());
  }

  CopyOnWriteTree.View<Session> view() {
    return byId.view();
  }

  long count() {
    return byId.count();
  }

  long sizeBytes() {
    return sizeBytes;
  }

  private static byte[] keyOf(long id) {
    return ByteBuffer.allocate(Long.BYTES).putLong(id).array();
  }
}
