package io.flotilla.cluster.upgrade;

import io.flotilla.cluster.Background;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupClient;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.raft.machine.LevelProtocol;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Holds each request until its group has reached the floor. So no code above this client needs a path for a lower level. Each new
 * group is below the floor for a moment, and so is an old cluster until its {@link AutomaticRaise}.
 *
 * <p>A held request asks its group for the level, within its own time limit. So the router's limits also bound the held requests.
 * Thread-safe.
 */
public final class LevelGuard implements GroupClient {
  /** The future completes with the reply's stage, so that no callback runs under the lock. */
  private record Held(GroupRequest request, long untilNanos, CompletableFuture<CompletionStage<GroupReply>> released) {}

  private final GroupClient groups;
  private final ClusterDirectory directory;
  private final ClientTime time;
  private final int floor;
  /** The groups that have reached the floor. */
  private final Set<String> raised = ConcurrentHashMap.newKeySet();
  /** By group, in the order of their arrival. */
  private final Map<String, Set<Held>> held = new HashMap<>();

  public LevelGuard(GroupClient groups, ClusterDirectory directory, ClientTime time, int floor) {
    this.groups = groups;
    this.directory = directory;
    this.time = time;
    this.floor = floor;
    // A group that is created again begins below the floor. It may still get a late request for the former one, which it can refuse.
    directory.follow(view -> forgetAllBut(view.members().keySet()));
  }

  @Override
  public CompletionStage<GroupReply> send(GroupRequest request) {
    return raised.contains(request.groupId()) || worksAtAnyLevel(request) ? groups.send(request) : hold(request);
  }

  /**
   * The raise itself needs the levels and the registry, and an operator needs the access list. A stale query must also work at the last
   * node after a restart, whose replica may lack the raise until a leader commits it again. So each machine answers queries at any level.
   */
  private static boolean worksAtAnyLevel(GroupRequest request) {
    if (request.isStale() || LevelProtocol.isTagged(request.payload())) {
      return true;
    }
    return request.groupId().equals(Registry.META) && MetaSection.of(request.payload()).orElse(MetaSection.ACCESS) == MetaSection.ACCESS;
  }

  private CompletionStage<GroupReply> hold(GroupRequest request) {
    Held waiting = new Held(request, time.nanos() + request.limit().toNanos(), new CompletableFuture<>());
    synchronized (this) {
      if (raised.contains(request.groupId())) {
        return groups.send(request); // Otherwise the caller's next request could overtake this one.
      }
      held.computeIfAbsent(request.groupId(), _ -> new LinkedHashSet<>()).add(waiting);
    }
    askLevel(waiting);
    return waiting.released.thenCompose(reply -> reply);
  }

  private void askLevel(Held waiting) {
    GroupRequest request = waiting.request;
    var question = new GroupRequest(request.groupId(), Kind.QUERY, LevelProtocol.query(), time.until(waiting.untilNanos), request.waitsForRoom());
    Background.watch("A question for a group's level", groups.send(question).thenAccept(reply -> onLevel(waiting, reply)));
  }

  private void onLevel(Held waiting, GroupReply reply) {
    if (!(reply instanceof GroupReply.Answered(var answer))) {
      refuse(waiting, reply);
    } else if (LevelProtocol.levelIn(answer) >= floor) {
      release(waiting.request.groupId());
    } else if (time.until(waiting.untilNanos).compareTo(ClientTime.RETRY_PAUSE) <= 0) {
      refuse(waiting, new GroupReply.NotApplied(GroupReply.Reason.NO_LEADER));
    } else if (!waiting.released.isDone()) {
      Background.watch("A question for a group's level", time.after(ClientTime.RETRY_PAUSE).thenRun(() -> askLevel(waiting)));
    }
  }

  /** The group counts as raised only afterwards. Otherwise a new request could overtake the held ones. */
  private void release(String groupId) {
    Map<Held, CompletionStage<GroupReply>> sent = new LinkedHashMap<>();
    synchronized (this) {
      for (Held waiting : Objects.requireNonNullElse(held.remove(groupId), Set.<Held>of())) {
        sent.put(waiting, groups.send(waiting.request.withLimit(time.until(waiting.untilNanos))));
      }
      if (directory.latest().members().containsKey(groupId)) {
        raised.add(groupId);
      }
    }
    sent.forEach((waiting, reply) -> waiting.released.complete(reply));
  }

  private void refuse(Held waiting, GroupReply refusal) {
    if (takeOut(waiting)) {
      waiting.released.complete(CompletableFuture.completedFuture(refusal));
    }
  }

  /** False if the request has been sent. Then only the group's reply may complete it. */
  private synchronized boolean takeOut(Held waiting) {
    String groupId = waiting.request.groupId();
    boolean wasHeld = held.containsKey(groupId) && held.get(groupId).remove(waiting);
    held.remove(groupId, Set.of());
    return wasHeld;
  }

  private synchronized void forgetAllBut(Set<String> groupIds) {
    raised.retainAll(groupIds);
  }
}
