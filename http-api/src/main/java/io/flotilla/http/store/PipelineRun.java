package io.flotilla.http.store;

import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.throttle.Demand;
import io.flotilla.cluster.throttle.Ticket;
import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.HttpContext;
import io.flotilla.http.LineAnswer;
import io.flotilla.http.Problem;
import io.flotilla.http.RefusedException;
import io.flotilla.http.RequestReport;
import io.flotilla.http.Response;
import io.flotilla.http.ThrottledCalls;
import io.flotilla.http.store.PipelineParser.Accepted;
import io.flotilla.http.store.PipelineParser.Line;
import io.flotilla.http.store.PipelineParser.Refused;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Executes the lines of one pipeline at the same time, and answers each exactly once. Thread-safe. */
final class PipelineRun {
  private static final Logger LOG = LoggerFactory.getLogger(PipelineRun.class);

  private final KvClient client;
  private final ThrottledCalls throttled;
  private final Quotas quotas;
  private final Call call;
  private final RequestReport report;
  private final LineAnswer answer;
  private final PipelineMetrics metrics;
  private final long startedNanos;
  private final AtomicInteger running = new AtomicInteger();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();

  PipelineRun(KvClient client, HttpContext http, Call call, LineAnswer answer, PipelineMetrics metrics, long startedNanos) {
    this.client = client;
    this.throttled = http.throttled();
    this.quotas = new Quotas(http.quotas(), client);
    this.call = call;
    this.report = call.request().report();
    this.answer = answer;
    this.metrics = metrics;
    this.startedNanos = startedNanos;
  }

  /** The result completes when all operations have ended, and never exceptionally. */
  CompletionStage<Void> start(List<Line> lines) {
    running.set(lines.size());
    for (int index = 0; index < lines.size(); index++) {
      switch (lines.get(index)) {
        case Accepted accepted -> execute(index, accepted);
        case Refused refused -> answerWith(index, refused, Answers.problem(refused.problem()));
      }
    }
    return ended;
  }

  private void execute(int index, Accepted line) {
    Demand.Kind kind = line.operation() instanceof KvRequest.Get ? Demand.Kind.READ : Demand.Kind.ofWrite(line.sizeBytes());
    var _ = throttled.run(call, kind, line.sizeBytes(), () -> send(line), (ticket, reply) -> measure(ticket, kind, reply))
        .thenAccept(reply -> onReply(index, line, reply)).exceptionally(failure -> {
          answerWith(index, line, Answers.problem(problemOf(failure)));
          return null;
        });
  }

  private static void measure(Ticket ticket, Demand.Kind kind, KvReply reply) {
    if (!kind.isWrite()) {
      ticket.onRead(reply instanceof KvReply.Found found ? found.value().length : 0);
    } else if (reply instanceof KvReply.Written || reply instanceof KvReply.Deleted || reply instanceof KvReply.Found) {
      ticket.onWritten();
    }
  }

  private static Problem problemOf(Throwable failure) {
    if (failure.getCause() instanceof RefusedException refused) {
      return refused.problem();
    }
    LOG.error("a line of a pipeline failed inside the node", failure);
    return Problem.internalError();
  }

  private CompletionStage<KvReply> send(Accepted line) {
    return line.operation() instanceof KvRequest.Write write ? quotas.execute(write, line.stamp()) : client.execute(line.operation());
  }

  private void onReply(int index, Accepted line, KvReply reply) {
    switch (line.operation()) {
      case KvRequest.Get _ when reply instanceof KvReply.Found found -> onFound(index, line, found);
      case KvRequest.Add add -> answerWith(index, line, StoreAnswers.ofAdd(add, reply));
      // If a client has used its sequence number twice, another write can get the reply to an add.
      case KvRequest.Operation _ when reply instanceof KvReply.Found found ->
          answerWith(index, line, Answers.json(found));
      case KvRequest.Append _ -> answerWith(index, line, StoreAnswers.ofAppend(reply));
      case KvRequest.Put _, KvRequest.Delete _, KvRequest.Get _ -> answerWith(index, line, StoreAnswers.of(reply));
    }
  }

  /** A value that must wait for the client is dropped and read again, so that it takes no memory meanwhile. */
  private void onFound(int index, Accepted line, KvReply.Found found) {
    try {
      if (answer.offer(found.value().length, () -> PipelineLines.of(index, found), () -> readAgain(index, line))) {
        onAnswered(line, 200, found.value().length);
      }
    } catch (RefusedException refused) {
      answerWith(index, line, Answers.problem(refused.problem()));
    }
  }

  /** The client decides when this happens. So its permission may have ended. */
  private void readAgain(int index, Accepted line) {
    if (answer.isClosed()) {
      onEnded(line, "disconnected", 0);
    } else if (call.caller().mayStillRead(KeyRange.only(line.operation().key().toString()))) {
      execute(index, line);
    } else {
      answerWith(index, line, Answers.problem(Problem.of(Problem.Kind.FORBIDDEN, "the permission to read has ended")));
    }
  }

  private void answerWith(int index, Line line, Response single) {
    answer.add(PipelineLines.of(index, single));
    report.maybeReportRefusal(single);
    onAnswered(line, single.status(), single.bytes().length);
  }

  private void onAnswered(Line line, int status, long responseBytes) {
    metrics.answered(line, status, startedNanos);
    onEnded(line, Integer.toString(status), responseBytes);
  }

  private void onEnded(Line line, String status, long responseBytes) {
    String key = line instanceof Accepted accepted ? accepted.operation().key().toString() : "";
    report.onPartEnded("pipeline " + PipelineMetrics.nameOf(line), key, line.sizeBytes(), responseBytes, status);
    if (running.decrementAndGet() == 0) {
      ended.complete(null);
    }
  }
}
