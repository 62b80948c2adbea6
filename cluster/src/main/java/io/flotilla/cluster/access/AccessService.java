package io.flotilla.cluster.access;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.node.BackupPart;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.raft.machine.StateMachine;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Access control on a node: the section of {@code meta} with the names and tokens, and the node's copy of it. */
public final class AccessService implements Service {
  public static final String NO_NAMES = "this node has not received the users from the group meta yet";

  private final AccessClient client;
  private final boolean isOn;
  private final BackupPart s3Keys;
  private final ClientTime time;
  private volatile boolean isFollowing;

  /** {@code isOn} says whether each request needs a user. If not, the node keeps no copy until a client sends a user's token. */
  public AccessService(NodeContext node, boolean isOn) {
    this.client = new AccessClient(node.groups());
    this.isOn = isOn;
    this.s3Keys = new S3KeyPart(node.groups());
    this.time = node.time();
    if (isOn) {
      follow();
    }
  }

  /** The copy by which the ports judge credentials. From the first call on, the node keeps it up to date. */
  public Optional<AccessList> followedCopy() {
    if (!isFollowing) {
      follow();
    }
    return client.copy();
  }

  private synchronized void follow() {
    if (!isFollowing) {
      client.dropCopy(); // An earlier read may have left a list with tokens that are revoked by now.
      client.follow(time);
      isFollowing = true;
    }
  }

  public AccessClient client() {
    return client;
  }

  @Override
  public Map<Byte, Supplier<StateMachine>> sections() {
    return Map.of(MetaSection.ACCESS.tag(), AccessStateMachine::new);
  }

  @Override
  public List<BackupPart> parts() {
    return List.of(s3Keys);
  }

  @Override
  public List<String> whyNotReady() {
    return isOn && client.copy().isEmpty() ? List.of(NO_NAMES) : List.of();
  }
}
