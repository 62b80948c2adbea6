package io.flotilla.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.client.GroupRequest.Kind;
import io.flotilla.raft.actor.RaftClientProtocol.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** All events happen at tick 0, and an attempt times out at tick 40. Attempts are numbered from 1. */
class DeliveryTest {
  private static final LeaderBelief N3_LEADS = LeaderBelief.NONE.onClaim("n3", 1, 0);

  @ParameterizedTest(name = "{0}: {2} -> {3}")
  @CsvSource(delimiter = '|', textBlock = """
      # kind      | waits | events                                   | last action
      COMMAND     | false | send, applied 1                          | Answered
      COMMAND     | false | send, send, applied 1                    | Answered
      COMMAND     | false | send, not-leader 1                       | send
      COMMAND     | false | send, unknown 1                          | send
      COMMAND     | false | send, send, not-leader 1                 | wait until 40
      COMMAND     | false | send, overloaded 1                       | OVERLOADED
      COMMAND     | false | send, state-full 1                       | STATE_FULL
      COMMAND     | false | send, disks-full 1                       | DISKS_FULL
      COMMAND     | true  | send, overloaded 1                       | wait until 2
      COMMAND     | true  | send, send, overloaded 1                 | wait until 40
      COMMAND     | false | send, send, overloaded 2                 | wait until 2
      COMMAND     | false | send, unknown 1, send, overloaded 2      | wait until 2
      COMMAND     | false | send, not-leader 1, send, overloaded 2   | OVERLOADED
      COMMAND     | false | send, too-large 1                        | TooLarge
      COMMAND     | false | send, failed 1                           | Failed
      COMMAND     | false | send, send, too-large 2                  | OutcomeUnknown
      COMMAND     | false | send, unknown 1, send, failed 2          | OutcomeUnknown
      COMMAND     | false | no-leader                                | NO_LEADER
      COMMAND     | false | send, deadline                           | OutcomeUnknown
      COMMAND     | false | send, not-leader 1, no-leader            | NO_LEADER
      COMMAND     | false | send, unknown 1, no-leader               | OutcomeUnknown
      COMMAND     | false | send, send, not-leader 2, no-leader      | OutcomeUnknown
      QUERY       | false | send, deadline                           | TIMED_OUT
      QUERY       | false | send, send, overloaded 2                 | OVERLOADED
      QUERY       | false | send, not-yet 1                          | wait until 1
      LONG_QUERY  | false | send, not-yet 1                          | send
      LONG_QUERY  | false | send, send, not-yet 1                    | wait until 40
      STALE_QUERY | false | send, not-leader 1                       | wait until 1
      """)
  void theEventsSoFarDecideWhatFollows(Kind kind, boolean waitsForRoom, String events, String expected) {
    Delivery.Step step = new Delivery.Step(delivery(kind, waitsForRoom), new Delivery.Action.Send());
    for (String event : events.split(", ", -1)) {
      step = on(step.next(), event.split(" ", -1));
    }
    assertThat(switch (step.action()) {
      case Delivery.Action.Send _ -> "send";
      case Delivery.Action.Wait _ -> "wait until " + step.next().retryTick();
      case Delivery.Action.Complete(GroupReply.NotApplied(var reason)) -> reason.name();
      case Delivery.Action.Complete(var reply) -> reply.getClass().getSimpleName();
    }).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"COMMAND, n2, n3 n3 n3 n3", "STALE_QUERY, n2, n2 n1 n3 n2", "STALE_QUERY, n9, n1 n2 n3 n1"})
  void onlyStaleQueriesGoToOtherReplicasThanTheLeader(Kind kind, String self, String targets) {
    Delivery delivery = delivery(kind, false);
    for (String expected : targets.split(" ", -1)) {
      assertThat(delivery.target(N3_LEADS, List.of("n1", "n2", "n3"), Optional.of(self))).contains(expected);
      delivery = on(delivery, "send").next();
    }
  }

  private static Delivery delivery(Kind kind, boolean waitsForRoom) {
    return Delivery.of(new GroupRequest("g1", kind, new byte[0], Duration.ZERO, waitsForRoom), 100);
  }

  private static Delivery.Step on(Delivery delivery, String... event) {
    return switch (event[0]) {
      case "send" -> new Delivery.Step(delivery.onSent(delivery.attempts() + 1, 40), new Delivery.Action.Wait());
      case "deadline" -> delivery.giveUp(N3_LEADS);
      case "no-leader" -> delivery.giveUp(LeaderBelief.NONE);
      default -> delivery.onReply(reply(event[0], Long.parseLong(event[1])), 0);
    };
  }

  private static Reply reply(String name, long id) {
    return switch (name) {
      case "applied" -> new Reply.Applied(id, 1, new byte[0]);
      case "not-leader" -> new Reply.NotLeader(id);
      case "unknown" -> new Reply.OutcomeUnknown(id);
      case "overloaded" -> new Reply.Overloaded(id, false);
      case "state-full" -> new Reply.Overloaded(id, true);
      case "disks-full" -> new Reply.DisksFull(id);
      case "too-large" -> new Reply.TooLarge(id, 1);
      case "failed" -> new Reply.Failed(id);
      case "not-yet" -> new Reply.NotYet(id);
      default -> throw new IllegalArgumentException(name);
    };
  }
}
