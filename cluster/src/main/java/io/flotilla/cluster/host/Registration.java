package io.flotilla.cluster.host;

import io.flotilla.cluster.Contact;
import io.flotilla.cluster.client.LevelClient;
import io.flotilla.cluster.host.GroupManager.Command;
import io.flotilla.cluster.host.GroupManager.LevelRead;
import io.flotilla.cluster.host.GroupManager.Settings;
import io.flotilla.cluster.registry.NodeEntry;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.codec.Level;
import io.flotilla.persistence.FolderLevel;
import io.flotilla.raft.PeerId;
import java.util.Optional;
import org.apache.pekko.actor.typed.javadsl.ActorContext;

/**
 * Enters this node's address and data folder into the registry, with the command that fits the cluster's level. It also
 * removes the {@link FormerAddresses} from the registry. Otherwise a node that joins a copy would talk to the original.
 */
final class Registration {
  private final ActorContext<Command> context;
  private final Settings settings;
  private final LevelClient levels;
  private final FolderLevel folder;
  private final IdentityKeeper identity;
  private final RegistryLink registry;
  private boolean isReadingLevel;

  Registration(ActorContext<Command> context, Settings settings, LevelClient levels, FolderLevel folder, IdentityKeeper identity,
      RegistryLink registry) {
    this.context = context;
    this.settings = settings;
    this.levels = levels;
    this.folder = folder;
    this.identity = identity;
    this.registry = registry;
  }

  boolean hasWork() {
    return !isRegistered() || !identity.staleEntries(registry.latest()).isEmpty();
  }

  void maybeRegister() {
    if (!isReadingLevel && hasWork() && identity.mayRegister()) {
      isReadingLevel = true;
      context.pipeToSelf(levels.read(Registry.META), (level, failure) -> new LevelRead(failure == null ? level : Optional.empty()));
    }
  }

  /** The folder is raised before the node registers. Otherwise an older program could open it with newer data in it. */
  void onLevelRead(Optional<Integer> read) {
    isReadingLevel = false;
    if (read.isEmpty() || !identity.mayRegister()) {
      return;
    }
    if (!isRegistered()) {
      register(read.get());
      return;
    }
    for (NodeEntry stale : identity.staleEntries(registry.latest())) {
      enter(Contact.unknown(stale.id()), Optional.empty(), stale.zone(), stale.folderId(), read.get());
    }
  }

  private void register(int level) {
    Contact self = settings.self();
    if (level == Level.FIRST && PeerId.isWitness(self.id())) {
      return; // The registry would refuse it. It asks again, and joins after the raise.
    }
    if (level <= Level.HIGHEST) {
      folder.raiseTo(level);
    }
    enter(self, settings.http(), settings.zone(), identity.record().folderId(), level);
  }

  private void enter(Contact contact, Optional<String> http, String zone, String folderId, int level) {
    var node = new RegistryCommand.RegisterNode(contact.id(), contact.host(), contact.port(), http, zone, folderId);
    registry.tell(level == Level.FIRST ? node : new RegistryCommand.JoinNode(node, Level.HIGHEST));
  }

  boolean isRegistered() {
    Contact self = settings.self();
    NodeEntry entry = registry.latest().nodes().get(self.id());
    return entry != null && entry.address().equals(self.address()) && entry.http().equals(settings.http())
        && entry.zone().equals(settings.zone()) && entry.folderId().equals(identity.record().folderId());
  }
}
