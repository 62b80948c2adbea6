package io.flotilla.http.store;

import io.flotilla.http.Problem;
import io.flotilla.kv.Decimal;
import io.flotilla.kv.KvReply.ConditionFailed;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvRequest.Add;
import io.flotilla.kv.KvRequest.Operation;
import io.flotilla.kv.Sum;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The problem of an add that would pass a bound. */
final class PassedBound {
  private PassedBound() {}

  /** Empty if no add of the batch fits the reply. The reply has the operation's index, but not its branch. */
  static Optional<Problem> of(KvRequest.Batch batch, ConditionFailed failed) {
    List<Operation> suspects = Stream.concat(Stream.of(batch.operations()), batch.otherwise().stream())
        .flatMap(branch -> branch.stream().skip(failed.failedWrite()).limit(1))
        .filter(operation -> fits(operation, failed)).toList();
    if (suspects.stream().noneMatch(Add.class::isInstance)) {
      return Optional.empty();
    }
    if (suspects.size() == 1) {
      return Optional.of(problem(Sum.describeBound((Add) suspects.getFirst(), failed.number()), failed));
    }
    return Optional.of(suspects.stream().allMatch(Add.class::isInstance) ? problem("an add would pass its bound", failed)
        : Problem.of(Problem.Kind.PRECONDITION_FAILED, "a condition does not hold, or an add would pass its bound")
            .with(Map.of("revision", failed.revision())));
  }

  private static boolean fits(Operation operation, ConditionFailed failed) {
    return operation instanceof Add add
        ? Sum.of(add, Optional.of(Decimal.format(failed.number()))) instanceof Sum.OutOfBounds
        : operation instanceof KvRequest.KeyWrite write && !write.condition().equals(KvRequest.Condition.ALWAYS);
  }

  private static Problem problem(String detail, ConditionFailed failed) {
    Map<String, Object> members = new LinkedHashMap<>();
    members.put("value", failed.number());
    members.put("revision", failed.revision());
    return Problem.of(Problem.Kind.PRECONDITION_FAILED, detail).with(members);
  }
}
