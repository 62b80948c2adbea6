package io.flotilla.cluster.metering;

import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.quota.MeteredStore;
import io.flotilla.cluster.quota.QuotaReport;
import io.flotilla.cluster.quota.QuotaScope;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.raft.machine.StateMachine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** Quotas on a node: their section of {@code meta}, the duty that finds their use, and the receiver of its reports. */
public final class QuotaService implements Service {
  /** The name of the duty under the user guardian. */
  public static final String METERING = "metering";
  /** One step of a count holds its group for a few milliseconds. */
  public static final long STEP_BYTES = 4 << 20;

  static final String REPORTS = "quota-reports";

  private final NodeContext node;
  private final QuotaClient client;
  private final ActorRef<Metering.Command> metering;

  /** Only a simulation takes smaller steps than {@link #STEP_BYTES}. */
  public QuotaService(NodeContext node, long stepBytes) {
    this.node = node;
    client = new QuotaClient(node.groups());
    node.spawn(Behaviors.<QuotaReport>receiveMessage(report -> {
      node.quotas().onReport(report);
      return Behaviors.same();
    }), REPORTS);
    metering = node.spawn(node.duties().whileLeading(Registry.META, Metering.create(node, stepBytes)), METERING);
  }

  public QuotaClient client() {
    return client;
  }

  /** Why the scope can get no quota, such as a bucket that does not exist. */
  public CompletionStage<Optional<MeteredStore.Obstacle>> obstacleTo(QuotaScope scope) {
    return node.meteredStores().stream().filter(store -> store.kind() == scope.kind()).findFirst().orElseThrow()
        .obstacleTo(scope.name(), node.directory().latest());
  }

  @Override
  public Map<Byte, Supplier<StateMachine>> sections() {
    return Map.of(MetaSection.QUOTAS.tag(), () -> new QuotaMachine(() -> metering.tell(Metering.Wake.INSTANCE)));
  }

  @Override
  public List<BackupPart> parts() {
    return List.of(new QuotaPart(client));
  }
}
