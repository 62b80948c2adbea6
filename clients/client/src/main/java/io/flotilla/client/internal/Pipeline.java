package io.flotilla.client.internal;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** One {@code POST /v1/pipeline}. It passes each line of the answer to its attempt as soon as the line has arrived. */
final class Pipeline implements Exchange.Party {
  /** A slower pipeline gives its slot back. Otherwise a locked key would stop all later operations. */
  private static final Duration SLOT_TIME = Duration.ofMillis(50);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
  /** The node or its proxy does not have the route, or allows only smaller bodies. */
  private static final Set<Integer> NOT_OFFERED = Set.of(404, 405, 413);
  private static final Message HEAD = Message.of("POST", "/v1/pipeline").withHeader("Content-Type", "application/jsonl");

  private final Endpoint endpoint;
  private final Tasks tasks;
  private final List<Attempt> attempts;
  private final Runnable onSlotFreed;
  private final Exchange exchange = new Exchange(HEAD, this);
  private final AtomicBoolean hasSlot = new AtomicBoolean(true);
  private volatile Tasks.Timer timer = Tasks.Timer.NONE;
  private volatile List<Attempt> sent = List.of();
  private volatile boolean hasEnded;
  /** So many unused bytes of the answer have no line break. */
  private int searched;
  private int answered;

  Pipeline(Endpoint endpoint, Tasks tasks, List<Attempt> attempts, Runnable onSlotFreed) {
    this.endpoint = endpoint;
    this.tasks = tasks;
    this.attempts = attempts;
    this.onSlotFreed = onSlotFreed;
  }

  void start() {
    timer = tasks.after(SLOT_TIME.toNanos(), this::onSlow);
    endpoint.connections().send(exchange, false);
    attempts.forEach(attempt -> attempt.whenWithdrawn(this::abortIfUseless));
  }

  /** Leaves out the lines that were withdrawn while the connection was made. Their calls have reported "not applied". */
  @Override
  public Optional<byte[]> depart() {
    StringBuilder lines = new StringBuilder();
    sent = attempts.stream().filter(Attempt::depart).toList();
    if (sent.isEmpty()) {
      return Optional.empty();
    }
    sent.forEach(attempt -> lines.append(attempt.line()).append('\n'));
    return Optional.of(lines.toString().getBytes(StandardCharsets.UTF_8));
  }

  private void onSlow() {
    freeSlot();
    checkLater();
  }

  /** A server may send all lines, and never end the response. */
  private void checkLater() {
    if (!hasEnded) {
      timer = tasks.after(CHECK_INTERVAL.toNanos(), () -> {
        abortIfUseless();
        checkLater();
      });
    }
  }

  private void abortIfUseless() {
    if (!hasEnded && attempts.stream().allMatch(Attempt::hasEnded)) {
      exchange.abort();
      end();
    }
  }

  @Override
  public int onPart(Head head, byte[] body, int length) {
    if (head.status() != 200) {
      return 0;
    }
    tasks.callbacks().collect(() -> readLines(body, length), this::runCallbacks);
    return length - searched;
  }

  private void readLines(byte[] body, int length) {
    int used = 0;
    for (int at = searched; at < length; at++) {
      if (body[at] == '\n') {
        onLine(JsonObject.parse(body, used, at - used));
        used = at + 1;
      }
    }
    searched = length - used;
    if (searched > 0) {
      attempts.forEach(Attempt::markProgress);
    }
  }

  /** The connection's thread runs callbacks only after the last line. Otherwise one that blocks would stall the other lines. */
  private void runCallbacks(Runnable callbacks) {
    if (answered < sent.size()) {
      tasks.execute(callbacks);
    } else {
      tasks.callbacks().afterQueued(this::freeSlot);
      callbacks.run();
    }
  }

  private void onLine(JsonObject line) {
    long index = line.number("index");
    long status = line.number("status");
    if (index < 0 || index >= sent.size() || status < 200 || status > 599) {
      throw new MalformedAnswerException("a line has the index " + index + " and the status " + status);
    }
    answered++;
    sent.get((int) index).answer(new Answer((int) status, line));
  }

  @Override
  public void onEnd(Head head, byte[] body, int length) {
    if (head.status() < 400) {
      attempts.stream().filter(attempt -> !attempt.hasEnded()).forEach(attempt -> attempt.fail(
          new MalformedAnswerException("it has the status " + head.status() + " and no line for this operation")));
    } else {
      onRefused(Answer.of(head, body, length));
    }
    end();
  }

  private void onRefused(Answer answer) {
    if (NOT_OFFERED.contains(answer.status())) {
      endpoint.pausePipelines();
      sent.forEach(attempt -> attempt.note(answer));
      attempts.forEach(endpoint::sendSingly);
    } else {
      attempts.forEach(attempt -> attempt.answer(answer));
    }
  }

  @Override
  public void onError(Throwable error) {
    attempts.forEach(attempt -> attempt.fail(error));
    end();
  }

  private void end() {
    hasEnded = true;
    // The operations that the callbacks start then share the next pipeline.
    tasks.callbacks().afterQueued(() -> {
      timer.cancel();
      freeSlot();
    });
  }

  private void freeSlot() {
    if (hasSlot.compareAndSet(true, false)) {
      onSlotFreed.run();
    }
  }
}
