package io.flotilla.zookeeper.gateway;

import io.flotilla.cluster.throttle.Throttle;
import io.flotilla.port.budget.FairBudget;
import io.flotilla.port.budget.User;
import io.flotilla.traffic.RequestListener;
import java.time.InstantSource;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/** What the connections of a gateway have in common. */
final class GatewayContext {
  final GatewaySettings settings;
  final TreeCalls tree;
  final InstantSource wallClock;
  final RandomGenerator random;
  final GatewayEvents events;
  final RequestListener requests;
  final Throttle throttle;
  final Subscriptions subscriptions;
  final Feed feed;
  final Renewals renewals;
  final WriteBatcher writeBatcher;
  final LargeReads largeReads;
  final EventMemory eventMemory;
  /** The room for the reads of all mixed batches in flight. */
  long mixedReadBytes;

  private final LongSupplier clock;
  private final FairBudget answers;
  /** Runs a task in the gateway's actor. Any thread may use it. */
  final Executor soon;

  GatewayContext(GatewaySettings settings, TreeCalls tree, LongSupplier clock, InstantSource wallClock,
      RandomGenerator random, GatewayEvents events, RequestListener requests, Throttle throttle, Executor soon) {
    this.settings = settings;
    this.tree = tree;
    this.clock = clock;
    this.wallClock = wallClock;
    this.random = random;
    this.events = events;
    this.requests = requests;
    this.throttle = throttle;
    this.soon = soon;
    subscriptions = new Subscriptions(settings.watches());
    feed = new Feed(tree, subscriptions, clock);
    renewals = new Renewals(tree, clock);
    writeBatcher = new WriteBatcher(soon);
    largeReads = new LargeReads(tree, random, settings.maxHeldBytes());
    answers = new FairBudget(settings.maxHeldBytes(), HeldAnswers.ALLOWANCE_BYTES, clock);
    eventMemory = new EventMemory(settings.maxHeldBytes());
  }

  HeldAnswers newHeldAnswers(User user) {
    return new HeldAnswers(answers, user, soon);
  }

  long nanos() {
    return clock.getAsLong();
  }
}
