package io.flotilla.http.store;

import io.flotilla.cluster.registry.EndedMove;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.http.AdminAnswers;
import io.flotilla.http.Answers;
import io.flotilla.http.Call;
import io.flotilla.http.Numbers;
import io.flotilla.http.Problem;
import io.flotilla.http.RequiredPermission;
import io.flotilla.http.Response;
import io.flotilla.http.Route;
import io.flotilla.kv.CopyProgress;
import io.flotilla.kv.MoveState;
import io.flotilla.kv.Ownership;
import io.flotilla.kv.RangeSize;
import io.flotilla.kv.move.ShardAdmin;
import io.flotilla.kv.move.ShardAdmin.MoveView;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.Stream;

/** {@code /v1/moves}: shows and cancels the moves of shards. */
final class MoveRoutes {
  // The responses. See Json.write.

  private record Moves(List<MoveJson> moves) {}

  private record MoveJson(long number, String shard, String from, String to, String phase, Optional<Integer> pass, Optional<Long> copiedBytes,
      Optional<Long> totalBytes, Optional<Long> stallMillis, Optional<String> waitingFor, Optional<String> problem) {}

  private final ShardAdmin admin;

  MoveRoutes(ShardAdmin admin) {
    this.admin = admin;
  }

  List<Route> routes() {
    return List.of(
        Route.get("/v1/moves", RequiredPermission.OPERATE, this::moves),
        Route.get("/v1/moves/{move}", RequiredPermission.OPERATE, this::move),
        Route.delete("/v1/moves/{move}", RequiredPermission.OPERATE, this::cancel));
  }

  private CompletionStage<Response> moves(Call call) {
    call.query();
    return show(moves -> Answers.json(new Moves(moves.toList())));
  }

  private CompletionStage<Response> move(Call call) {
    long number = number(call);
    return show(moves -> moves.filter(move -> move.number() == number).findFirst().map(Answers::json)
        .orElseGet(() -> Answers.problem(Problem.of(Problem.Kind.NOT_FOUND, "move %d does not exist, or ended long ago".formatted(number)))));
  }

  private CompletionStage<Response> cancel(Call call) {
    return AdminAnswers.after(admin.cancel(number(call)), () -> move(call));
  }

  private static long number(Call call) {
    call.query();
    return Numbers.parse("move", call.text("move"), 1, Long.MAX_VALUE);
  }

  private CompletionStage<Response> show(Function<Stream<MoveJson>, Response> show) {
    return AdminAnswers.show(admin.registry(), registry -> admin.moves(registry.shards()).thenApply(running -> show.apply(Stream.concat(
        running.stream().map(MoveRoutes::json),
        registry.history().endedMoves().reversed().entrySet().stream().map(ended -> json(ended.getKey(), ended.getValue()))))));
  }

  private static MoveJson json(long number, EndedMove ended) {
    return new MoveJson(number, ended.shard(), ended.from(), ended.to(), ended.committed() ? "done" : "cancelled", Optional.empty(),
        Optional.of(ended.copiedBytes()), Optional.empty(), Optional.of(ended.stall().toMillis()), Optional.empty(), unlessEmpty(ended.problem()));
  }

  private static MoveJson json(MoveView view) {
    Shard.Move move = view.move();
    Optional<CopyProgress> copy = view.to().flatMap(MoveState::copy);
    Optional<String> silent = view.from().isEmpty() ? Optional.of(move.from()) : Optional.of(move.to()).filter(_ -> view.to().isEmpty());
    String phase = switch (move.stage()) {
      case CANCELLED -> "cancelling";
      case HANDED_OVER -> "finishing";
      case COPYING -> view.from().filter(from -> from.ownership().phase() == Ownership.Phase.FROZEN).isPresent() ? "frozen"
          : silent.isPresent() ? "waiting" : "copying";
    };
    return new MoveJson(move.number(), view.shard(), move.from(), move.to(), phase, copy.map(CopyProgress::pass),
        view.to().map(_ -> copy.map(CopyProgress::copiedBytes).orElse(0L)), view.size().map(RangeSize::sizeBytes), Optional.empty(),
        silent.map("%s has no leader that replies"::formatted).or(() -> waitIn(phase, move, copy)), unlessEmpty(move.problem()));
  }

  private static Optional<String> waitIn(String phase, Shard.Move move, Optional<CopyProgress> copy) {
    return phase.equals("finishing") ? Optional.of("%s deletes its records and finishes its transactions".formatted(move.from()))
        : copy.filter(progress -> phase.equals("copying") && progress.isNearlyComplete()).map(_ -> "the shard's transactions must end");
  }

  private static Optional<String> unlessEmpty(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }
}
