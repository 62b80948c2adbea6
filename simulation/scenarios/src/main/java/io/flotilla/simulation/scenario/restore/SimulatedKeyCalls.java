package io.flotilla.simulation.scenario.restore;

import io.flotilla.backup.AccessLines;
import io.flotilla.backup.KeyLines;
import io.flotilla.backup.calls.KeyCalls;
import io.flotilla.cluster.access.AccessClient;
import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.admin.ClusterAdmin;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.kv.SavedKey;
import io.flotilla.kv.backup.Answer;
import io.flotilla.kv.backup.Outline;
import io.flotilla.kv.backup.Restores;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/** Does what the routes under {@code /v1/restore} do for the keys and the names. */
record SimulatedKeyCalls(FullCluster home, SimulatedCommand command) implements KeyCalls {
  @Override
  public Optional<String> unfinished() {
    return call(Restores::unfinished);
  }

  @Override
  public Restores.Begun begin(Outline backup) {
    return command.reached("closed keys", call(restores -> restores.begin(backup, home.now())));
  }

  @Override
  public Optional<Restores.Begun> resume(Outline backup) {
    return command.call(node -> restoresAt(node).resume(backup, home.now())
        .thenApply(answer -> answer instanceof Answer.Conflict ? Optional.empty() : Optional.of(answer.orThrow())));
  }

  @Override
  public void load(long id, byte[] keyLines) throws IOException {
    List<SavedKey> keys = KeyLines.read(keyLines);
    command.reached("loaded keys", call(restores -> restores.load(id, keys)));
  }

  @Override
  public List<String> addNames(byte[] lines) throws IOException {
    AccessList saved = AccessLines.read(lines);
    return command.call(node -> {
      AccessClient access = home.cluster.access(node.id());
      return access.read().thenCompose(read -> {
        AccessList current = read.orElseThrow(() -> PartRefusal.temporary("meta does not answer"));
        return access.change(current, list -> list.withMissing(saved)).thenApply(reply -> switch (reply) {
          case ClusterAdmin.AdminReply.Done _ -> current.differingFrom(saved);
          case ClusterAdmin.AdminReply.Conflict(var detail) -> throw PartRefusal.lasting(detail);
          default -> throw PartRefusal.temporary(reply.toString());
        });
      });
    });
  }

  @Override
  public long finish(long id, long keys) {
    return command.reached("open keys", call(restores -> restores.finish(id, keys)));
  }

  private <T> T call(Function<Restores, CompletionStage<Answer<T>>> step) {
    return command.call(node -> step.apply(restoresAt(node)).thenApply(Answer::orThrow));
  }

  private Restores restoresAt(FullCluster.Started node) {
    return home.cluster.restores(node.id(), node.context().groups());
  }
}
