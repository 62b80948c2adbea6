package io.flotilla.client;

import io.flotilla.client.internal.Answer;
import io.flotilla.client.internal.JsonObject;
import io.flotilla.client.internal.JsonText;
import io.flotilla.client.internal.MalformedAnswerException;
import io.flotilla.client.internal.Message;
import io.flotilla.client.internal.Request;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Operations on any keys that apply in order, all or none. A batch has at most 1,000 checks and operations. Immutable.
 *
 * <pre>{@code
 * store.execute(Batch.of(Operation.add("a", -10).withMin(0), Operation.add("z", 10)));
 * store.execute(Batch.when(lock.check()).then(Operation.put("{job}result", "42")));
 * }</pre>
 */
public final class Batch {
  private final List<Check> checks;
  private final List<Operation> operations;
  private final Optional<List<Operation>> otherwise;

  private Batch(List<Check> checks, List<Operation> operations, Optional<List<Operation>> otherwise) {
    this.checks = List.copyOf(checks);
    this.operations = List.copyOf(operations);
    this.otherwise = otherwise;
  }

  /** A batch without checks. */
  public static Batch of(Operation... operations) {
    return of(List.of(operations));
  }

  /** A batch without checks. */
  public static Batch of(List<Operation> operations) {
    return when().then(operations);
  }

  /** A batch that applies only if all checks hold. Otherwise it fails with a {@link ConditionFailedException}. */
  public static Batch when(Check... checks) {
    return when(List.of(checks));
  }

  /** Like {@link #when(Check...)}. */
  public static Batch when(List<Check> checks) {
    return new Batch(checks, List.of(), Optional.empty());
  }

  /** Adds operations for the case that all checks hold. */
  public Batch then(Operation... more) {
    return then(List.of(more));
  }

  /** Like {@link #then(Operation...)}. */
  public Batch then(List<Operation> more) {
    return new Batch(checks, Stream.concat(operations.stream(), more.stream()).toList(), otherwise);
  }

  /** If a check does not hold, these operations apply, and the batch does not fail. There may be none. */
  public Batch orElse(Operation... instead) {
    return new Batch(checks, operations, Optional.of(List.of(instead)));
  }

  boolean isWrite() {
    return Stream.concat(operations.stream(), otherwise.stream().flatMap(List::stream)).anyMatch(Operation::isWrite);
  }

  Request<BatchResult> request(String operation) {
    JsonText json = new JsonText().withObjects("if", checks.stream().map(Check::json).toList())
        .withObjects("then", operations.stream().map(Operation::json).toList());
    otherwise.ifPresent(instead -> json.withObjects("else", instead.stream().map(Operation::json).toList()));
    Message message = Message.of("POST", "/v1/batch").withBody(json);
    return isWrite() ? Request.write(operation, operation, message, this::resultOf)
        : Request.read(operation, operation, message, this::resultOf);
  }

  private BatchResult resultOf(Answer answer) {
    boolean checksHeld = answer.body().string("branch").equals("then");
    List<JsonObject> results = answer.body().objects("results");
    List<Operation> applied = (checksHeld ? Optional.of(operations) : otherwise)
        .filter(branch -> branch.size() == results.size())
        .orElseThrow(() -> new MalformedAnswerException("its results do not fit the batch"));
    return new BatchResult(checksHeld,
        IntStream.range(0, results.size()).mapToObj(i -> applied.get(i).resultOf(results.get(i))).toList());
  }
}
