package io.flotilla.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.NodeActors;
import io.flotilla.cluster.client.ViewProtocol.GetView;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.raft.actor.RaftPeer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.apache.pekko.actor.testkit.typed.javadsl.TestProbe;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.DispatcherSelector;
import org.apache.pekko.actor.typed.Props;
import org.apache.pekko.testkit.CallingThreadDispatcher;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Checks which nodes an external client asks for the view of the cluster, in virtual time. */
class ViewFollowerTest {
  private static final String HERE = "here:1";
  private static final String AWAY = "away:1";
  private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
  private static final Duration REFRESH = Duration.ofSeconds(2);
  /** Otherwise the test could let time pass before the follower has set its timer. */
  private static final Props IN_THE_CALLING_THREAD = DispatcherSelector.fromConfig(CallingThreadDispatcher.Id());

  private final ActorTestKit kit = ActorTestKit.create("follower", ManualTime.config().withFallback(ConfigFactory.load()));
  private final ManualTime time = ManualTime.get(kit.system());
  private final TestProbe<GroupRouter.Command> router = kit.createTestProbe(GroupRouter.Command.class);
  private final TestProbe<ViewProtocol> node = kit.createTestProbe(ViewProtocol.class);
  private final Logger logger = (Logger) LoggerFactory.getLogger(ViewFollower.class);
  private final ListAppender<ILoggingEvent> log = new ListAppender<>();

  @BeforeEach
  void listen() {
    log.start();
    logger.addAppender(log);
  }

  @AfterEach
  void stop() {
    logger.detachAppender(log);
    kit.shutdownTestKit();
  }

  private ActorRef<ViewFollower.Command> follow(String... contacts) {
    ClusterDirectory directory = new ClusterDirectory(ClusterView.EMPTY);
    directory.follow(view -> router.getRef().tell(new GroupRouter.UseView(view)));
    router.receiveMessage();
    return kit.spawn(ViewFollower.create(new NodeActors() {
      @Override
      public ActorRef<RaftPeer.Command> replica(String address, String groupId) {
        throw new UnsupportedOperationException();
      }

      @Override
      public ActorRef<RaftPeer.Command> bulk(String address, String groupId) {
        throw new UnsupportedOperationException();
      }

      @Override
      public <T> ActorRef<T> service(String address, String name) {
        return address.equals(HERE) ? node.getRef().unsafeUpcast() : kit.<T>createTestProbe().getRef();
      }
    }, Contacts.of(List.of(contacts)), directory, REFRESH), IN_THE_CALLING_THREAD);
  }

  @Test
  void allContactsAreAskedUntilOneAnswers() {
    follow(AWAY, HERE);
    node.receiveMessage();
    time.timePasses(FIRST_PAUSE);
    GetView second = node.expectMessageClass(GetView.class);
    router.expectNoMessage(Duration.ZERO);

    second.replyTo().tell(view(1));
    assertThat(router.receiveMessage()).isEqualTo(new GroupRouter.UseView(view(1)));
    time.timePasses(FIRST_PAUSE);
    node.expectNoMessage(Duration.ZERO);
  }

  @Test
  void afterThatOneNodeOrContactIsAskedAtATime() {
    follow(HERE);
    node.expectMessageClass(GetView.class).replyTo().tell(view(1)); // the view contains the unreachable node, which is asked first
    router.receiveMessage();
    time.timePasses(REFRESH);
    node.expectNoMessage(Duration.ZERO);
    time.timePasses(REFRESH);
    RecentViews views = new RecentViews();
    List.of(view(1), view(2)).forEach(views::add);
    ViewProtocol.GetViewChange question = node.expectMessageClass(ViewProtocol.GetViewChange.class);
    question.replyTo().tell(views.after(question.known()));
    assertThat(router.receiveMessage()).isEqualTo(new GroupRouter.UseView(view(2)));
  }

  @Test
  void aSlowStartCausesNoWarning() {
    ActorRef<ViewFollower.Command> follower = follow(HERE);
    time.timePasses(Duration.ofSeconds(14));
    node.expectMessageClass(GetView.class).replyTo().tell(view(1));
    router.receiveMessage();
    kit.stop(follower);

    assertThat(warningsAbout(HERE)).isZero();
  }

  /** A program may end as soon as its first request has failed, and must still learn the reason. */
  @ParameterizedTest
  @CsvSource({"1, 0, 0", "5, 0, 1", "15, 1, 1", "60, 1, 1"})
  void silenceIsReportedOnceIfItLastsOrIfTheClientGivesUp(int seconds, int whileRunning, int afterStop) {
    ActorRef<ViewFollower.Command> follower = follow(AWAY);
    time.timePasses(Duration.ofSeconds(seconds));
    assertThat(warningsAbout(AWAY)).isEqualTo(whileRunning);

    kit.stop(follower);
    assertThat(warningsAbout(AWAY)).isEqualTo(afterStop);
  }

  private long warningsAbout(String contact) {
    return List.copyOf(log.list).stream().filter(event -> event.getFormattedMessage().startsWith("No node responds at [" + contact)).count();
  }

  private static ClusterView view(long version) {
    return new ClusterView(version, new TreeMap<>(), new TreeMap<>(Map.of("n1", AWAY)), ShardMap.FIRST);
  }
}
