package io.flotilla.etcd.socket;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.Asks;
import io.flotilla.etcd.gateway.Health;
import io.flotilla.etcd.wire.Code;
import io.flotilla.etcd.wire.EtcdError;
import io.flotilla.etcd.wire.JsonOutput;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Answers {@code /health}, {@code /livez} and {@code /readyz} with etcd's texts. Thread-safe. */
final class Probes {
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String SERIALIZABLE_READ = "serializable_read";
  /** A learner's node serves all calls, so that check of etcd cannot fail here. */
  private static final Check PASSES = () -> completedFuture(Optional.empty());

  private interface Check {
    CompletionStage<Optional<EtcdError>> run();
  }

  private final Health health;
  /** By the path of a probe, and then by name. */
  private final Map<String, Map<String, Check>> probes;

  Probes(Health health) {
    this.health = health;
    probes = Map.of("/livez", Map.of(SERIALIZABLE_READ, health::checkLiveness),
        "/readyz", Map.of("data_corruption", health::checkData, "linearizable_read", health::checkLinearizableRead,
            "non_learner", PASSES, SERIALIZABLE_READ, health::checkSerializableRead));
  }

  /** Empty if the path is not that of a probe. */
  Optional<Supplier<CompletionStage<PlainAnswer>>> find(Head head) {
    String path = head.path();
    if (path.equals("/health")) {
      return Optional.of(() -> answerHealth(head));
    }
    if (probes.containsKey(path)) {
      NavigableMap<String, Check> checks = new TreeMap<>(probes.get(path));
      head.parameter("exclude").forEach(checks::remove);
      return Optional.of(() -> run(checks, head));
    }
    int slash = Math.max(0, path.lastIndexOf('/'));
    String name = path.substring(slash).replace("/", "");
    return Optional.ofNullable(probes.getOrDefault(path.substring(0, slash), Map.of()).get(name))
        .map(check -> () -> run(Map.of(name, check), head));
  }

  /** Unlike in etcd, a serializable check ignores alarms. It is a liveness probe, and a restart ends no alarm. */
  private CompletionStage<PlainAnswer> answerHealth(Head head) {
    if (head.parameter("serializable").indexOf("true") == 0) {
      return health.checkLiveness().thenApply(Probes::answerAfterRead);
    }
    List<String> excluded = head.parameter("exclude");
    return health.ownAlarms().thenCompose(alarms -> {
      Optional<String> reason = alarms.stream().filter(alarm -> !excluded.contains(alarm.name())).findFirst().map(alarm -> "ALARM " + alarm);
      return reason.isPresent() ? completedFuture(healthAnswer(reason)) : health.checkLinearizableRead().thenApply(Probes::answerAfterRead);
    });
  }

  private static PlainAnswer answerAfterRead(Optional<EtcdError> error) {
    return healthAnswer(error.map(known -> known.equals(EtcdError.NO_LEADER) ? "RAFT NO LEADER" : "RANGE ERROR:" + known.message()));
  }

  private static PlainAnswer healthAnswer(Optional<String> reason) {
    String json = "{\"health\":\"%s\",\"reason\":%s}".formatted(reason.isEmpty(), JsonOutput.quoted(reason.orElse("")));
    return new PlainAnswer(reason.isEmpty() ? Code.OK : Code.UNAVAILABLE, JsonCall.CONTENT_TYPE, json);
  }

  private static CompletionStage<PlainAnswer> run(Map<String, Check> checks, Head head) {
    boolean isVerbose = !head.parameter("verbose").isEmpty();
    List<String> names = List.copyOf(checks.keySet());
    return Asks.gather(names.stream().map(name -> checks.get(name).run())).thenApply(errors -> {
      String lines = IntStream.range(0, names.size()).mapToObj(i -> lineOf(names.get(i), errors.get(i))).collect(Collectors.joining());
      return errors.stream().allMatch(Optional::isEmpty) ? new PlainAnswer(Code.OK, TEXT, (isVerbose ? lines : "") + "ok\n")
          : new PlainAnswer(Code.UNAVAILABLE, TEXT, lines + "\n");
    });
  }

  private static String lineOf(String check, Optional<EtcdError> error) {
    return error.map(known -> "[-]" + check + " failed: " + known.message() + "\n").orElse("[+]" + check + " ok\n");
  }
}
