package io.flotilla.client.internal;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/** What a call sends, and how it reads the answer. Set it up completely before you pass it to the {@link Transport}. */
public final class Request<T> {
  private static final Duration USUAL_SILENCE = Duration.ofSeconds(1);
  /** Otherwise a long key would push the reason out of the message of a failure. */
  private static final int MAX_SUBJECT_LENGTH = 300;

  private final String operation;
  final String subject;
  final Message message;
  final boolean isWrite;
  final Function<Answer, T> reader;
  Optional<String> line = Optional.empty();
  Optional<Sessions.Stamp> stamp = Optional.empty();
  int expectedRefusal;
  boolean expectsNoTable;
  Duration wait = Duration.ZERO;
  Duration silence = USUAL_SILENCE;
  boolean isRepeatable = true;
  boolean isUrgent;
  boolean isOneOfMany;
  boolean isRelease;
  boolean triesEachUrlOnce;

  private Request(String operation, String subject, Message message, boolean isWrite, Function<Answer, T> reader) {
    this.operation = operation;
    this.subject = subject.length() <= MAX_SUBJECT_LENGTH ? subject : subject.substring(0, MAX_SUBJECT_LENGTH) + "…";
    this.message = message;
    this.isWrite = isWrite;
    this.reader = reader;
  }

  /**
   * A request that may be repeated freely.
   *
   * @param operation one of the names that {@code FlotillaListener} lists. It becomes a tag, so it must not contain a key
   * @param subject begins the message of a failure, such as {@code get 'a'}
   * @param reader makes the result of a successful answer. It may run more than once. If it throws a
   *     {@link MalformedAnswerException}, the call tries the next node
   */
  public static <T> Request<T> read(String operation, String subject, Message message, Function<Answer, T> reader) {
    return new Request<>(operation, subject, message, false, reader);
  }

  /** Like {@link #read}, but all copies carry the same stamp, so that the store applies only one. */
  public static <T> Request<T> write(String operation, String subject, Message message, Function<Answer, T> reader) {
    return new Request<>(operation, subject, message, true, reader);
  }

  /** A write without a stamp. A further copy leaves only if the earlier ones were certainly not applied. */
  public static <T> Request<T> writeOnce(String operation, String subject, Message message, Function<Answer, T> reader) {
    Request<T> request = write(operation, subject, message, reader);
    request.isRepeatable = false;
    return request;
  }

  public String operation() {
    return operation;
  }

  /** Whether even an idle program has such requests in progress, so that a clean stop ends them. */
  boolean isBackground() {
    return operation.endsWith(".wait") || operation.equals("lease.renew") || operation.equals("cache.hold");
  }

  /** The same request as an operation of a pipeline. */
  public Request<T> orLine(String json) {
    line = Optional.of(json);
    return this;
  }

  /** The write uses this stamp instead of one from the pool. */
  public Request<T> withStamp(Sessions.Stamp own) {
    stamp = Optional.of(own);
    return this;
  }

  /** The reader also gets refusals with this status. */
  public Request<T> expecting(int status) {
    expectedRefusal = status;
    return this;
  }

  /** The reader also gets the refusal for an unknown table. */
  public Request<T> expectingNoTable() {
    expectsNoTable = true;
    return expecting(404);
  }

  /** The node may hold the request for this long. That time is added to the time limit. Implies {@link #urgent}. */
  public Request<T> longPoll(Duration limit) {
    wait = limit;
    return urgent();
  }

  /** A program may have thousands of these in progress, and no deadline depends on one. So it waits on a virtual thread. */
  public Request<T> oneOfMany() {
    isOneOfMany = true;
    return this;
  }

  /** The request waits for no others. Otherwise a burst of writes could delay a renewal until its lease ends. */
  public Request<T> urgent() {
    isUrgent = true;
    return this;
  }

  /** The request frees something that other programs wait for, so even a closed client sends it. Implies {@link #urgent}. */
  public Request<T> releasing() {
    isRelease = true;
    return urgent();
  }

  /** The call tries another node after this silence, if that is sooner than usual. */
  public Request<T> withSilence(Duration limit) {
    silence = limit.compareTo(USUAL_SILENCE) < 0 ? limit : USUAL_SILENCE;
    return this;
  }

  /** The call fails as soon as no URL has led to a node. */
  public Request<T> tryingEachUrlOnce() {
    triesEachUrlOnce = true;
    return this;
  }
}
