package io.flotilla.simulation.world;

import java.time.Duration;

/**
 * How the network treats messages from one node to another. Requests and replies have separate conditions, as in the course's network: a lost
 * request was not executed, but after a lost reply the request was.
 *
 * <p>The conditions of a link apply to the messages that its first node sends. To delay n2's replies to n1, set {@code replyDelay} of the link
 * from n2 to n1.
 *
 * @param requestLoss fraction of the requests that are lost, 0 to 1
 * @param duplication fraction of all messages that arrive twice
 * @param held fraction of the replies that are delayed by {@code 200 ms + U(0..U(0..2 s))}: long reordering
 */
public record LinkConditions(Delay requestDelay, Delay replyDelay, double requestLoss, double replyLoss, double duplication,
    double held) {
  /** An idle local network. There is always some delay, because time would not advance if nothing took time. */
  public static final LinkConditions RELIABLE = new LinkConditions(Delay.micros(50, 150), Delay.micros(50, 150), 0, 0, 0, 0);

  /** The course's unreliable network: requests wait up to 26 ms, one in ten is lost, and so is one reply in ten. */
  public static final LinkConditions UNRELIABLE =
      new LinkConditions(Delay.micros(50, 26_000), Delay.micros(50, 150), 0.1, 0.1, 0, 0);

  static final Duration SHORTEST_HOLD = Duration.ofMillis(200);
  static final Duration LONGEST_HOLD = Duration.ofSeconds(2);

  /** These conditions with the course's long reordering: two of three replies are delayed. */
  public LinkConditions longReordering() {
    return new LinkConditions(requestDelay, replyDelay, requestLoss, replyLoss, duplication, 2 / 3.0);
  }
}
