package io.flotilla.cluster.machines;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.machines.CopyProtocol.CopyCommand;
import io.flotilla.cluster.machines.CopyProtocol.CopyQuery;
import io.flotilla.cluster.machines.CopyProtocol.CopyReply;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.PartRefusal;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.raft.machine.SectionedStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletionStage;

/** An application's machine in a backup. The records are the pages of a {@link KeptSnapshot}. */
public final class MachinePart implements BackupPart {
  private static final String PREFIX = "machine-";
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final NodeContext node;
  private final String groupId;

  private MachinePart(NodeContext node, String groupId) {
    this.node = node;
    this.groupId = groupId;
  }

  /** One for each machine whose group the node knows. */
  public static List<BackupPart> allIn(NodeContext node) {
    return node.directory().latest().members().keySet().stream().filter(MachineService::isOfApplication)
        .<BackupPart>map(id -> new MachinePart(node, id)).toList();
  }

  @Override
  public String name() {
    return PREFIX + GroupKinds.of(groupId);
  }

  @Override
  public Set<String> groupIds() {
    return Set.of(groupId);
  }

  @Override
  public CompletionStage<Boolean> hasData() {
    return completedFuture(true);
  }

  @Override
  public CompletionStage<Pages> save(UUID id) {
    return tell(GroupRequest.Kind.RECLAIMING_COMMAND, new CopyProtocol.KeepSnapshot())
        .thenApply(kept -> new SnapshotPages(((CopyProtocol.SnapshotKept) kept).index()));
  }

  /** Only a closed cluster is safe, because the load replaces whatever the machine has. */
  @Override
  public CompletionStage<Loaded> load(Load load) {
    return ask(new CopyProtocol.GetPosition(load.backup())).thenApply(MachinePart::loadedOf).thenCompose(position -> {
      if (!position.isDone() && node.admission().isOpen()) {
        throw PartRefusal.lasting(("the state machine %s can only be restored into a new cluster whose nodes have "
            + "flotilla.cluster.await-restore = on").formatted(GroupKinds.of(groupId)));
      }
      if (position.isDone() || (load.records().isEmpty() && !load.isLast())) {
        return completedFuture(position);
      }
      return tell(GroupRequest.Kind.COMMAND,
          new CopyProtocol.LoadPages(load.backup(), load.after(), load.records(), load.isLast(), load.unusedNumber()))
          .thenApply(MachinePart::loadedOf);
    });
  }

  private static Loaded loadedOf(CopyReply reply) {
    CopyProtocol.LoadPosition position = (CopyProtocol.LoadPosition) reply;
    return new Loaded(position.pages(), position.isDone(), List.of());
  }

  private CompletionStage<CopyReply> tell(GroupRequest.Kind kind, CopyCommand command) {
    return send(kind, CopyCommand.CODEC.encode(command));
  }

  private CompletionStage<CopyReply> ask(CopyQuery query) {
    return send(GroupRequest.Kind.LEADER_QUERY, CopyQuery.CODEC.encode(query));
  }

  private CompletionStage<CopyReply> send(GroupRequest.Kind kind, byte[] payload) {
    return node.groups().send(new GroupRequest(groupId, kind, SectionedStateMachine.tagged(CopyProtocol.TAG, payload),
        LIMIT, true, result -> CopyReply.CODEC.decodeTrusted(result) instanceof CopyProtocol.CopyRefused))
        .thenApply(reply -> switch (reply) {
          case GroupReply.Answered(var bytes) -> accepted(CopyReply.CODEC.decodeTrusted(bytes));
          case GroupReply.NotApplied(var reason) when reason == GroupReply.Reason.STATE_FULL ->
              throw refusal("its group is full; restart the nodes with a larger heap", false);
          case GroupReply.TooLarge _ -> throw refusal("flotilla.raft.max-command-size must be at least 1 MiB", false);
          case GroupReply.Failed _ -> throw refusal("it has thrown an exception; see the log of its leader", false);
          case GroupReply.NotApplied _,
              GroupReply.OutcomeUnknown _ -> throw refusal("its group does not reply in time", true);
        });
  }

  private CopyReply accepted(CopyReply reply) {
    if (reply instanceof CopyProtocol.CopyRefused(var reason, boolean isTemporary)) {
      throw refusal(reason, isTemporary);
    }
    return reply;
  }

  private PartRefusal refusal(String reason, boolean isTemporary) {
    String message = "the state machine %s: %s".formatted(GroupKinds.of(groupId), reason);
    return isTemporary ? PartRefusal.temporary(message) : PartRefusal.lasting(message);
  }

  private final class SnapshotPages implements Pages {
    private final long index;
    private int number;
    private long checksum;

    SnapshotPages(long index) {
      this.index = index;
    }

    @Override
    public CompletionStage<List<byte[]>> next() {
      return ask(new CopyProtocol.ReadPage(index, number)).thenApply(reply -> {
        CopyProtocol.SnapshotPage page = (CopyProtocol.SnapshotPage) reply;
        if (number++ > 0 && page.checksum() != checksum) {
          throw refusal("its new leader has written the snapshot in another way", true);
        }
        checksum = page.checksum();
        return page.bytes().stream().toList();
      });
    }

    @Override
    public void close() {
      var _ = tell(GroupRequest.Kind.RECLAIMING_COMMAND, new CopyProtocol.DropSnapshot(index));
    }
  }
}
