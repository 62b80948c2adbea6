package io.flotilla.cluster.client;

import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.ViewChange;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Gets newer views from other nodes. An external client has no other source. A node needs them if {@code meta} has moved to nodes that it does not
 * know yet.
 *
 * <p>The follower asks all contacts until one replies, and then asks one known node after another. The
 * contacts stay on its list, and each reply may add nodes. So it works as long as a contact or a node of the latest view is reachable.
 */
public final class ViewFollower {
  /** The follower's messages. */
  public sealed interface Command {}

  private record Heard(ClusterView view) implements Command {}

  private record HeardChange(ViewChange change) implements Command {}

  private enum Ask implements Command { INSTANCE }

  private enum AskSoon implements Command { INSTANCE }

  /** The usual interval between two questions. */
  public static final Duration REFRESH = Duration.ofSeconds(2);
  private static final Duration SOON = Duration.ofMillis(20);
  private static final Duration FIRST_ANSWER_PAUSE = Duration.ofMillis(200);
  private static final int ROUNDS_BEFORE_ALIASES = 8;
  /** 15 s. On a busy machine, a healthy node's first response can take several seconds. */
  private static final int ROUNDS_BEFORE_WARNING = 75;
  /** Less than a request's default timeout. So a program that ends after its first failure still logs the reason. */
  private static final int ROUNDS_BEFORE_WARNING_AT_STOP = 15;
  private static final Logger LOG = LoggerFactory.getLogger(ViewFollower.class);

  private final NodeActors actors;
  private final TimerScheduler<Command> timers;
  private final Contacts contacts;
  private final ClusterDirectory directory;
  private final Duration refresh;
  private final Level severityOfSilence;
  private final ActorRef<ClusterView> replyTo;
  private final ActorRef<ViewChange> changes;

  private ViewFollower(ActorContext<Command> context, TimerScheduler<Command> timers, NodeActors actors, Contacts contacts,
      ClusterDirectory directory, Duration refresh, Level severityOfSilence) {
    this.severityOfSilence = severityOfSilence;
    this.changes = context.messageAdapter(ViewChange.class, HeardChange::new);
    this.actors = actors;
    this.timers = timers;
    this.contacts = contacts;
    this.directory = directory;
    this.refresh = refresh;
    this.replyTo = context.messageAdapter(ClusterView.class, Heard::new);
    ActorRef<Command> self = context.getSelf();
    directory.refreshWith(() -> self.tell(AskSoon.INSTANCE));
  }

  /**
   * Creates a node's follower, which asks the contacts at once. Their silence is no warning, because they may start later.
   *
   * @param contacts addresses of nodes, as {@code host:port}
   * @param refresh interval between two questions
   */
  public static Behavior<Command> create(NodeActors actors, List<String> contacts, ClusterDirectory directory, Duration refresh) {
    return create(actors, Contacts.of(contacts), directory, refresh, Level.INFO);
  }

  /** A client's follower, with other spellings of the contacts. They are asked only while no contact has answered. */
  public static Behavior<Command> create(NodeActors actors, Contacts contacts, ClusterDirectory directory, Duration refresh) {
    return create(actors, contacts, directory, refresh, Level.WARN);
  }

  private static Behavior<Command> create(NodeActors actors, Contacts contacts, ClusterDirectory directory, Duration refresh,
      Level severityOfSilence) {
    return Behaviors.setup(context -> Behaviors.withTimers(timers ->
        new ViewFollower(context, timers, actors, contacts, directory, refresh, severityOfSilence).start()));
  }

  private Behavior<Command> start() {
    contacts.given().forEach(this::ask);
    timers.startTimerWithFixedDelay(Ask.INSTANCE, FIRST_ANSWER_PAUSE);
    return searching(1);
  }

  /** The aliases come late, because each costs a connection, and the given spelling is usually right. */
  private Behavior<Command> searching(int rounds) {
    return Behaviors.receive((_, command) -> switch (command) {
      case Ask _ -> {
        contacts.given().forEach(this::ask);
        if (rounds >= ROUNDS_BEFORE_ALIASES) {
          contacts.allAliases().forEach(this::ask);
        }
        if (rounds == ROUNDS_BEFORE_WARNING) {
          reportSilence();
        }
        yield searching(rounds + 1);
      }
      case AskSoon _, HeardChange _ -> Behaviors.same();
      case Heard(ClusterView view) -> {
        timers.startTimerWithFixedDelay(Ask.INSTANCE, refresh);
        yield onHeard(view, 0);
      }
    }, (_, signal) -> {
      if (signal instanceof PostStop && rounds > ROUNDS_BEFORE_WARNING_AT_STOP && rounds <= ROUNDS_BEFORE_WARNING) {
        reportSilence();
      }
      return Behaviors.same();
    });
  }

  private void reportSilence() {
    LOG.atLevel(severityOfSilence).log("No node responds at {}. A contact must have the node's flotilla.remoting.host, "
        + "spelled in the same way, and its flotilla.remoting.port. The node must be able to connect back, "
        + "and both must use TLS or neither. For a cluster of 'up', flotilla.remoting.local-cluster must name its folder",
        contacts.given());
  }

  private Behavior<Command> following(List<String> nodes, int next) {
    return Behaviors.receiveMessage(command -> switch (command) {
      case Ask _ -> {
        askForNews(nodes.get(next % nodes.size()));
        yield following(nodes, (next + 1) % nodes.size());
      }
      case AskSoon soon -> {
        if (!timers.isTimerActive(soon)) {
          timers.startSingleTimer(soon, Ask.INSTANCE, SOON);
        }
        yield Behaviors.same();
      }
      case Heard(ClusterView view) -> onHeard(view, next);
      case HeardChange(var change) -> onHeard(change.applyTo(directory.latest()).orElse(ClusterView.EMPTY), next);
    });
  }

  private Behavior<Command> onHeard(ClusterView view, int next) {
    if (view.version() > directory.latest().version()) {
      directory.publish(view);
    }
    return following(contacts.togetherWith(directory.latest()), next);
  }

  private void askForNews(String address) {
    actors.<ViewProtocol>service(address, ViewProtocol.NAME)
        .tell(new ViewProtocol.GetViewChange(ViewChange.ViewMark.of(directory.latest()), changes));
  }

  private void ask(String address) {
    actors.<ViewProtocol>service(address, ViewProtocol.NAME).tell(new ViewProtocol.GetView(replyTo));
  }
}
