package io.flotilla.simulation.world;

import io.flotilla.cluster.client.ClientTime;
import io.flotilla.persistence.kryo.MessageGate;
import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Adapter;

/**
 * A process on its own machine: actors, a disk that survives them, and a clock. It can be killed between any two messages, even between two that
 * one of its actors sends. It can be restarted, or paused as by SIGSTOP. After a failed write it restarts by itself, like a real node.
 */
public final class Node {
  /** For {@link #crashAfterSending}: no crash. */
  public static final int NEVER = -1;

  private static final Duration PAUSE_AFTER_DISK_FAILURE = Duration.ofSeconds(1);

  private final World world;
  private final String id;
  private final int number;
  private final Consumer<Node> program;
  private final Disk disk;
  private final NodeClock clock;
  private final Slowdowns slowdowns;
  private final List<org.apache.pekko.actor.ActorRef> roots = new ArrayList<>();
  private final Map<String, ActorRef<Object>> services = new HashMap<>();
  private final IdentityHashMap<ActorRef<?>, ActorRef<Object>> returnPaths = new IdentityHashMap<>();
  private MessageGate gate = MessageGate.OPEN;
  private BiPredicate<Node, Object> behindGate = (_, _) -> true;
  private Predicate<Object> screen = _ -> true;
  private final List<Runnable> crashActions = new ArrayList<>();
  private CompletableFuture<Void> resumed = CompletableFuture.completedFuture(null);
  private boolean up;
  private int incarnation;
  private int messagesToCrash = NEVER;
  private long repeatedMessages;

  Node(World world, String id, int number, Consumer<Node> program, Disk disk, NodeClock clock) {
    this.world = world;
    this.id = id;
    this.number = number;
    this.program = program;
    this.disk = disk;
    this.clock = clock;
    slowdowns = new Slowdowns(world, id);
    disk.onFailure(this::startAgain);
    disk.delaySyncsBy(() -> slowdowns.extraNanos(Slowdown.Part.SYNC));
  }

  public String id() {
    return id;
  }

  int number() {
    return number;
  }

  public World world() {
    return world;
  }

  public Disk disk() {
    return disk;
  }

  public Slowdowns slowdowns() {
    return slowdowns;
  }

  public RaftClock clock() {
    return clock;
  }

  /** Sets the speed of the node's clock, in seconds of its time per second of true time. 1 is exact. */
  public void runClockAt(double rate) {
    world.event("clock of %s runs at %s", this, rate);
    clock.runAt(rate);
    world.clocksDiffer();
  }

  NodeClock ownClock() {
    return clock;
  }

  /** Sets the time of day forward or back. The monotonic clock does not change. */
  public void jumpWallClock(Duration by) {
    clock.jumpWall(by);
  }

  public ClientTime time() {
    ActorSystem<?> system = Adapter.toTyped(world.kernel().system());
    return new ClientTime(system, clock(), task -> system.scheduler().scheduleOnce(Duration.ofMillis(1), task, system.executionContext()));
  }

  public boolean isUp() {
    return up;
  }

  /** Number of starts of this node. */
  public int incarnation() {
    return incarnation;
  }

  // What its program does

  /** Starts a top-level actor of the node. */
  public <T> ActorRef<T> spawn(Behavior<T> behavior, String name) {
    ActorRef<T> actor = Adapter.spawn(world.kernel().system(), behavior, "%s.%d.%s".formatted(id, incarnation, name));
    roots.add(Adapter.toClassic(actor));
    return actor;
  }

  /** Makes the actor reachable for other nodes under this name. */
  public void offer(String service, ActorRef<?> actor) {
    services.put(service, actor.unsafeUpcast());
  }

  /** Lets the node's messages pass this gate. {@code behind} gets each admitted message with its sender, and may still drop it. */
  public void guardWith(MessageGate next, BiPredicate<Node, Object> behind) {
    gate = next;
    behindGate = behind;
  }

  /** Only the requests that pass this test reach the node's services, even its own requests, and also after a restart. */
  public void screenWith(Predicate<Object> test) {
    screen = test;
  }

  // Start, crash, pause

  /** Starts the node's program, with the current content of the disk. */
  public void start() {
    if (up) {
      throw new IllegalStateException(id + " is already running");
    }
    up = true;
    incarnation++;
    disk.mount();
    world.event("start %s", this);
    program.accept(this);
  }

  /** Kills the node. Of the writes that its disk has not acknowledged, any number may be on the disk, and the next one in part. */
  public void crash() {
    if (!up) {
      throw new IllegalStateException(id + " is not running");
    }
    world.event("crash %s", this);
    up = false;
    messagesToCrash = NEVER;
    disk.crash();
    while (!roots.isEmpty()) { // Actors that have just been started may start more of them before they stop.
      List<org.apache.pekko.actor.ActorRef> dying = List.copyOf(roots);
      roots.clear();
      world.kernel().kill(dying);
    }
    services.clear();
    returnPaths.clear();
    resumed.complete(null);
    crashActions.forEach(Runnable::run);
    crashActions.clear();
  }

  /** Runs the action at the next crash. For the parts of a program that are no actors. */
  public void onCrash(Runnable action) {
    crashActions.add(action);
  }

  private void startAgain() {
    int failed = incarnation;
    crash();
    world.after(PAUSE_AFTER_DISK_FAILURE, () -> {
      if (!up && incarnation == failed) {
        start();
      }
    });
  }

  /** Kills the node in the middle of its work, once it has sent this many more messages to other nodes. */
  public void crashAfterSending(int messages) {
    messagesToCrash = messages;
  }

  /** Pauses all of the node's actors. Messages to them wait. */
  public void pause() {
    world.event("pause %s", this);
    world.kernel().pause(roots);
    if (up && resumed.isDone()) {
      resumed = new CompletableFuture<>();
    }
  }

  /** Pauses one top-level actor and its children, as if their thread were blocked. */
  public void pause(String actor) {
    world.event("block %s on %s", actor, this);
    world.kernel().pause(roots.stream().filter(root -> root.path().name().endsWith("." + actor)).toList());
  }

  public void resume() {
    world.event("resume %s", this);
    world.kernel().resume(roots);
    resumed.complete(null);
  }

  /** Lets the calling fiber wait while the node is paused. */
  public void awaitResume() {
    while (!resumed.isDone()) {
      world.kernel().await(resumed);
    }
  }

  // Network

  /** Whether the node can send messages at the moment. */
  boolean maySend() {
    if (messagesToCrash > 0) {
      messagesToCrash--;
      if (messagesToCrash == 0) {
        world.afterThisStep(this::crashIfUp);
      }
      return true;
    }
    return up && messagesToCrash != 0;
  }

  OptionalLong stamp() {
    return gate.stamp();
  }

  /** Whether the node's gate lets the message enter. */
  boolean admits(Node from, Object message, OptionalLong stamp) {
    return gate.refusalOf(message, stamp).isEmpty() && behindGate.test(from, message);
  }

  /** Number of the node's messages that the network has delivered twice, or will. */
  public long repeatedMessages() {
    return repeatedMessages;
  }

  void noteRepeated() {
    repeatedMessages++;
  }

  private void crashIfUp() {
    if (up) {
      crash();
    }
  }

  /** Passes a message directly to a service of the node, without the network. Has no effect if the node is not running. */
  public void deliver(String service, Object message) {
    ActorRef<Object> receiver = services.get(service);
    if (screen.test(message) && receiver != null) {
      receiver.tell(message);
    }
  }

  /**
   * Creates an address on this node for an actor on another node. Messages to it go over the network, as long as this incarnation of the node is
   * running.
   */
  ActorRef<Object> returnPath(ActorRef<?> receiver, Node receiversNode, int receiversIncarnation) {
    return returnPaths.computeIfAbsent(receiver, _ -> {
      int sender = incarnation;
      ActorRef<Object> there = receiver.unsafeUpcast();
      return world.ref(id + "-to-" + receiversNode.id, message -> {
        if (up && incarnation == sender) {
          world.network().reply(this, receiversNode, receiversIncarnation, there, message);
        }
      });
    });
  }

  @Override
  public String toString() {
    return id;
  }
}
