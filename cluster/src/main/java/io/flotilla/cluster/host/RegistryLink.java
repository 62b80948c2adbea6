package io.flotilla.cluster.host;

import io.flotilla.cluster.host.GroupManager.Command;
import io.flotilla.cluster.host.GroupManager.Settings;
import io.flotilla.cluster.host.GroupManager.Told;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryClient;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryInput;
import io.flotilla.cluster.registry.RegistryReply;
import java.time.Duration;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.slf4j.event.Level;

/** The registry that this node has read last, and the way to change it. */
final class RegistryLink {
  private static final Duration COMMAND_LIMIT = Duration.ofSeconds(3);

  private final ActorContext<Command> context;
  private final Settings settings;
  private final RegistryClient meta;
  private Registry latest = Registry.EMPTY;

  RegistryLink(ActorContext<Command> context, Settings settings, RegistryClient meta) {
    this.context = context;
    this.settings = settings;
    this.meta = meta;
  }

  Registry latest() {
    return latest;
  }

  void onRead(Registry news) {
    latest = news;
  }

  /** Sends a command without waiting for the reply. If it fails, a later poll sends it again. */
  void tell(RegistryInput command) {
    // While a cluster with a witness is founded, a command may reach meta before or after its raise.
    boolean expectsRefusal = latest.groups().isEmpty() && settings.foundsWithWitness();
    context.pipeToSelf(meta.execute(command, COMMAND_LIMIT), (reply, _) -> {
      if (!expectsRefusal && reply != null && reply.orElse(null) instanceof RegistryReply.Refused refused) {
        context.getLog().atLevel(mayBeOvertakenByRaise(command) ? Level.DEBUG : Level.WARN)
            .log("The registry refused {}: {}", command, refused.detail());
      }
      return new Told();
    });
  }

  /** This command is sent only at the first level. The next poll sends the newer one, whose refusal is logged as a warning. */
  private static boolean mayBeOvertakenByRaise(RegistryInput command) {
    return command instanceof RegistryCommand.RegisterNode;
  }
}
