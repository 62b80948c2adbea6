package io.flotilla.simulation.scenario.zookeeper;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.zookeeper.gateway.TreeClient;
import io.flotilla.zookeeper.gateway.TreeOutcome;
import io.flotilla.zookeeper.tree.Caller;
import io.flotilla.zookeeper.tree.Run;
import io.flotilla.zookeeper.tree.TreeCommand;
import io.flotilla.zookeeper.tree.TreeReply;
import io.flotilla.zookeeper.wire.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import org.apache.jute.Record;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;

/** Writes znodes without a gateway, each in a session of its own. The result says whether the znode is now as wanted. */
public record DirectWrites(TreeClient tree, long token) {
  private static final Duration LIMIT = Duration.ofSeconds(3);
  private static final int SESSION_MILLIS = 4_000;

  public CompletionStage<Boolean> create(String path, byte[] data) {
    return write(Wire.CREATE, new CreateRequest(path, data, Op.OPEN, 0), ErrorCode.NODE_EXISTS);
  }

  public CompletionStage<Boolean> delete(String path) {
    return write(new Op.Delete(path, Wire.ANY_VERSION).opcode(), new DeleteRequest(path, Wire.ANY_VERSION), ErrorCode.NO_NODE);
  }

  private CompletionStage<Boolean> write(int opcode, Record request, ErrorCode ifDone) {
    TreeCommand.Login login = new TreeCommand.Login(new byte[1], SESSION_MILLIS, token, 0);
    return tree.send(new TreeCommand.Open(login, Integer.MAX_VALUE), true, LIMIT).thenCompose(opened -> {
      if (!(opened instanceof TreeOutcome.Replied(TreeReply.Attached session))) {
        return completedFuture(false);
      }
      Run run = new Run(session.attachment(), new Caller(List.of(), false), Integer.MAX_VALUE,
          List.of(new Run.Operation(opcode, Wire.write(List.of(request)))));
      return tree.send(new TreeCommand.Write(run, 1, 0, 0), false, LIMIT).thenApply(outcome ->
          outcome instanceof TreeOutcome.Replied(TreeReply.Answers(var answers))
              && Set.of(ErrorCode.OK, ifDone).contains(answers.getFirst().error()));
    });
  }
}
