package io.flotilla.client;

import io.flotilla.client.internal.JsonObject;
import io.flotilla.client.internal.JsonText;
import io.flotilla.client.internal.MalformedAnswerException;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Operations on one row that apply in order, all or none. A mutation has at most 1,000 checks and operations. Immutable.
 *
 * <pre>{@code
 * web.mutate("com.example", Mutation.when(ColumnCheck.value("page:state", "new"))
 *     .then(RowOperation.set("page:state", "done"), RowOperation.increment("stats:fetches", 1)));
 * }</pre>
 */
public final class Mutation {
  private final List<ColumnCheck> checks;
  private final List<RowOperation> operations;
  private final Optional<List<RowOperation>> otherwise;

  private Mutation(List<ColumnCheck> checks, List<RowOperation> operations, Optional<List<RowOperation>> otherwise) {
    this.checks = checks;
    this.operations = List.copyOf(operations);
    this.otherwise = otherwise;
  }

  /** A mutation without checks. */
  public static Mutation of(RowOperation... operations) {
    return of(List.of(operations));
  }

  /** A mutation without checks. */
  public static Mutation of(List<RowOperation> operations) {
    return when().then(operations);
  }

  /** A mutation that applies only if all checks hold. Otherwise it fails with a {@link ConditionFailedException}. */
  public static Mutation when(ColumnCheck... checks) {
    return new Mutation(List.of(checks), List.of(), Optional.empty());
  }

  /** Adds operations for the case that all checks hold. */
  public Mutation then(RowOperation... more) {
    return then(List.of(more));
  }

  /** Like {@link #then(RowOperation...)}. */
  public Mutation then(List<RowOperation> more) {
    return new Mutation(checks, Stream.concat(operations.stream(), more.stream()).toList(), otherwise);
  }

  /** If a check does not hold, these operations apply, and the mutation does not fail. There may be none. */
  public Mutation orElse(RowOperation... instead) {
    return new Mutation(checks, operations, Optional.of(List.of(instead)));
  }

  JsonText json() {
    JsonText json = new JsonText().withObjects("if", checks.stream().map(ColumnCheck::json).toList())
        .withObjects("then", operations.stream().map(RowOperation::json).toList());
    otherwise.ifPresent(instead -> json.withObjects("else", instead.stream().map(RowOperation::json).toList()));
    return json;
  }

  MutationResult resultOf(JsonObject answer) {
    boolean checksHeld = answer.string("branch").equals("then");
    List<JsonObject> results = answer.objects("results");
    List<RowOperation> applied = (checksHeld ? Optional.of(operations) : otherwise)
        .filter(branch -> branch.size() == results.size())
        .orElseThrow(() -> new MalformedAnswerException("its results do not fit the mutation"));
    return new MutationResult(checksHeld,
        IntStream.range(0, results.size()).mapToObj(i -> new RowResult(applied.get(i).kind(), results.get(i))).toList());
  }
}
