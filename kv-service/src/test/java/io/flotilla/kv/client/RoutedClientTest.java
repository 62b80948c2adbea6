package io.flotilla.kv.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterDirectory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.client.ClientTime;
import io.flotilla.cluster.client.GroupReply;
import io.flotilla.cluster.client.GroupReply.Answered;
import io.flotilla.cluster.client.GroupRequest;
import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.cluster.sharding.Shard;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.codec.MalformedException;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvClient;
import io.flotilla.kv.KvCommand;
import io.flotilla.kv.KvReply;
import io.flotilla.kv.KvReply.Reason;
import io.flotilla.kv.KvReply.Unavailable;
import io.flotilla.kv.KvRequest;
import io.flotilla.kv.KvResult;
import io.flotilla.kv.SessionStamp;
import io.flotilla.kv.WriteCommand;
import io.flotilla.raft.actor.RaftClock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.ManualTime;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks which requests a client sends to groups, and how it translates their replies. */
class RoutedClientTest {
  /** No timer fires by itself. Otherwise a slow test could see a retry. */
  private static final ActorTestKit KIT = ActorTestKit.create(ManualTime.config().withFallback(ConfigFactory.load()));
  private static final byte[] WRITTEN = KvResult.CODEC.encode(new KvReply.Written(1, 1, 1));

  private final List<GroupRequest> sent = new ArrayList<>();
  private final List<CompletableFuture<GroupReply>> answers = new ArrayList<>();
  private final ClusterDirectory directory = new ClusterDirectory(ClusterView.EMPTY);
  private KvClient client = client("");

  private KvClient client(String config) {
    return KvClients.inNode(request -> {
      sent.add(request);
      answers.add(new CompletableFuture<>());
      return answers.getLast();
    }, directory, KvSettings.from(ConfigFactory.parseString(config).withFallback(ConfigFactory.load())),
        new ClientTime(KIT.system(), RaftClock.system()), new SplittableRandom(1));
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void executeDoesNotSendARequestWhoseReplyItCouldNotReturn() {
    KvRequest.DeleteRange deletion = new KvRequest.DeleteRange(KeyRange.ALL);

    assertThat(client.execute(deletion)).isCompletedWithValueMatching(KvReply.Invalid.class::isInstance);
    assertThat(client.execute(deletion, new SessionStamp(new UUID(1, 1), 0)))
        .isCompletedWithValueMatching(KvReply.Invalid.class::isInstance);
    assertThat(sent).isEmpty();
  }

  @Test
  void closingEndsAWriteThatWaitsForALock() {
    CompletionStage<KvReply> reply = client.put("a", new byte[1]);
    answers.getFirst().complete(new Answered(KvResult.CODEC.encode(new KvResult.Busy())));

    client.close();

    assertThat(reply).isCompletedWithValue(new KvReply.OutcomeUnknown());
  }

  @Test
  void closingEndsABatchThatWaitsInTheClient() {
    directory.publish(new ClusterView(1, new TreeMap<>(), new TreeMap<>(), new ShardMap(List.of(
        new Shard("s1", "", "g1", false, Optional.empty()), new Shard("s2", "m", "g2", false, Optional.empty())))));
    KvRequest.Batch batch = new KvRequest.Batch(List.of(new KvRequest.Add(Key.of("a"), -1), new KvRequest.Add(Key.of("z"), 1)));
    client.execute(batch);
    int sentForFirst = sent.size();
    CompletionStage<KvReply> waiting = client.execute(batch);

    client.close();

    assertThat(waiting).isCompletedWithValue(new KvReply.OutcomeUnknown());
    assertThat(sent).hasSize(sentForFirst);
  }

  /** Only a command ends a reservation. After a query, the key would block writers until the reservation expires. */
  @Test
  void aReadThatHasReservedItsKeyStaysInTheLog() {
    Answered busy = new Answered(KvResult.CODEC.encode(new KvResult.Busy()));
    client.get("a");
    answers.getLast().complete(busy);
    answers.getLast().complete(busy);
    CompletableFuture<GroupReply> keyWait = answers.getLast();
    client.get("b");
    answers.getLast().complete(busy);
    CompletableFuture<GroupReply> withPermit = answers.getLast();
    do {
      client.get("b");
      answers.getLast().complete(busy);
    } while (sent.getLast().kind() != GroupRequest.Kind.QUERY);
    int sentBeforeTurn = sent.size();

    keyWait.complete(new Answered(new byte[0]));
    assertThat(sent).as("all permits for the log are in use").hasSize(sentBeforeTurn);
    withPermit.complete(new Answered(KvResult.CODEC.encode(new KvReply.NotFound())));
    ManualTime.get(KIT.system()).timePasses(Duration.ofMillis(20));

    KIT.createTestProbe().awaitAssert(() -> assertThat(sent).hasSize(sentBeforeTurn + 1));
    assertThat(sent.getLast().kind()).isEqualTo(GroupRequest.Kind.RECLAIMING_COMMAND);
  }

  @Test
  void aBatchOverTooManyGroupsIsRefused() {
    List<Shard> shards = IntStream.range(10, 75).mapToObj(i -> new Shard("s" + i, i == 10 ? "" : "k" + i, "g" + i, false, Optional.empty())).toList();
    directory.publish(new ClusterView(1, new TreeMap<>(), new TreeMap<>(), new ShardMap(shards)));

    assertThat(client.execute(new KvRequest.Batch(
        shards.stream().map(shard -> new KvRequest.Get(Key.of(shard.start() + "a"), KvRequest.Consistency.LINEARIZABLE)).toList())))
        .isCompletedWithValue(new KvReply.Invalid("the keys of a batch must be in at most 64 groups, not 65"));
  }

  @Test
  void commandsContainTheLowestUnansweredSequenceNumber() {
    client.put("slow", new byte[1]);
    long slow = command(0).stamp().sequence();
    for (int i = 1; i <= 3; i++) {
      client.put("quick", new byte[1]);
      assertThat(command(i).firstOutstanding()).isEqualTo(slow);
      assertThat(command(i).stamp().sequence()).isEqualTo(slow + i);
      answers.get(i).complete(new Answered(WRITTEN));
    }
    answers.getFirst().complete(new Answered(WRITTEN));
    client.put("next", new byte[1]);
    assertThat(command(4).firstOutstanding()).isEqualTo(slow + 4);
  }

  @Test
  void aCallersOwnStampConfirmsAllEarlierReplies() {
    SessionStamp stamp = new SessionStamp(new UUID(3, 4), 17);
    client.execute(put(1), stamp);
    assertThat(command(0).stamp()).isEqualTo(stamp);
    assertThat(command(0).firstOutstanding()).isEqualTo(17);
  }

  @Test
  void aWriteFollowsItsKeyIfTheFormerGroupDoesNotReply() {
    CompletionStage<KvReply> reply = client.put("a", new byte[1]);
    ShardMap moving = ShardMap.FIRST.withMove(ShardMap.FIRST.shards().getFirst(), "g2", 5, false);
    directory.publish(new ClusterView(6, new TreeMap<>(), new TreeMap<>(), moving.withStage(moving.shards().getFirst(), Shard.Stage.HANDED_OVER, "")));

    answers.getFirst().complete(new GroupReply.OutcomeUnknown());
    answers.getLast().complete(new Answered(WRITTEN));

    assertThat(sent).extracting(GroupRequest::groupId).containsExactly("g1", "g2");
    assertThat(command(1).stamp()).isEqualTo(command(0).stamp());
    assertThat(reply.toCompletableFuture().join()).isInstanceOf(KvReply.Written.class);
  }

  @Test
  void eachRequestIsSentWithItsKind() {
    client.put("a", new byte[1]);
    client.delete("a");
    client.get("a");
    client.execute(new KvRequest.Get(Key.of("a"), KvRequest.Consistency.LEASE));
    client.execute(new KvRequest.Get(Key.of("a"), KvRequest.Consistency.STALE));
    assertThat(sent).extracting(GroupRequest::kind)
        .containsExactly(Kind.COMMAND, Kind.RECLAIMING_COMMAND, Kind.QUERY, Kind.LEASE_QUERY, Kind.STALE_QUERY);
    assertThat(sent).extracting(GroupRequest::groupId).containsOnly("g1");
  }

  @ParameterizedTest
  @CsvSource({"NO_LEADER, NO_LEADER", "OVERLOADED, OVERLOADED", "STATE_FULL, STORE_FULL", "DISKS_FULL, DISKS_FULL", "TIMED_OUT, TIMED_OUT"})
  void theReplyContainsTheReasonOfTheRefusal(GroupReply.Reason reason, Reason expected) {
    CompletionStage<KvReply> reply = client.put("a", new byte[1]);
    answers.getFirst().complete(new GroupReply.NotApplied(reason));
    assertThat(refusal(reply)).isEqualTo(expected);
  }

  /** This should not happen, because the state machine drops a reply only after the client has confirmed it. */
  @Test
  void ifTheReplyWasDroppedTheOutcomeIsUnknown() {
    CompletionStage<KvReply> reply = client.put("a", new byte[1]);
    answers.getFirst().complete(new Answered(KvResult.CODEC.encode(new KvReply.SequenceSuperseded(5))));
    assertThat(reply.toCompletableFuture().join()).isEqualTo(new KvReply.OutcomeUnknown());
  }

  @Test
  void theNumberOfPendingRequestsIsLimited() {
    client = client("flotilla.kv.max-pending-operations = 2");
    client.put("a", new byte[1]);
    client.get("b");
    assertThat(refusal(client.put("c", new byte[1]))).isEqualTo(Reason.OVERLOADED);
    answers.getFirst().complete(new GroupReply.OutcomeUnknown());
    assertThat(client.put("c", new byte[1]).toCompletableFuture()).isNotDone();
  }

  @Test
  void theSizeOfPendingRequestsIsLimited() {
    client = client("flotilla.kv { max-pending-size = 1 MiB, max-value-size = 700 KiB }");
    client.execute(put(600 * 1024));
    assertThat(refusal(client.execute(put(600 * 1024)))).isEqualTo(Reason.OVERLOADED);
    answers.getFirst().complete(new Answered(WRITTEN));
    assertThat(client.execute(put(600 * 1024)).toCompletableFuture()).isNotDone();
  }

  @Test
  void aValueOverTheLimitIsNotSent() {
    assertThat(client.execute(put(1024 * 1024 + 1)).toCompletableFuture().join()).isEqualTo(new KvReply.TooLarge(1024 * 1024 + 1, 1024 * 1024));
    assertThat(client.execute(new KvRequest.Batch(List.of(put(600 * 1024), put(600 * 1024)))).toCompletableFuture().join())
        .isEqualTo(new KvReply.TooLarge(2 * 600 * 1024, 1024 * 1024));
    assertThat(sent).isEmpty();
  }

  private WriteCommand command(int number) {
    try {
      return (WriteCommand) KvCommand.CODEC.decode(sent.get(number).payload());
    } catch (MalformedException e) {
      throw new AssertionError(e);
    }
  }

  private static Reason refusal(CompletionStage<KvReply> reply) {
    return ((Unavailable) reply.toCompletableFuture().join()).reason();
  }

  private static KvRequest.Put put(int valueBytes) {
    return new KvRequest.Put(Key.of("big"), new byte[valueBytes], KvRequest.Condition.ALWAYS);
  }
}
