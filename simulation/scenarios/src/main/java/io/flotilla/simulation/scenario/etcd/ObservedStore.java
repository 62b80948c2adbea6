package io.flotilla.simulation.scenario.etcd;

import io.flotilla.etcd.store.EtcdCommand;
import io.flotilla.etcd.store.EtcdQuery;
import io.flotilla.etcd.store.EtcdQuery.AtRevision;
import io.flotilla.etcd.store.EtcdQuery.GetState;
import io.flotilla.etcd.store.EtcdQuery.ListLeases;
import io.flotilla.etcd.store.EtcdQuery.Scan;
import io.flotilla.etcd.store.EtcdReply;
import io.flotilla.etcd.store.EtcdReply.LeasePage;
import io.flotilla.etcd.store.EtcdReply.Scanned;
import io.flotilla.etcd.store.EtcdReply.State;
import io.flotilla.etcd.store.KeySpan;
import io.flotilla.etcd.store.Saved;
import io.flotilla.etcd.store.Usage;
import io.flotilla.raft.machine.ForwardingMachine;
import io.flotilla.raft.machine.Spilling;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.simulation.world.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;

/**
 * A replica's store. The first replica that applies a command shows it to the model. Now and then, each compares all it
 * has.
 */
final class ObservedStore extends ForwardingMachine {
  static final String EQUAL_STORES = "Equal stores";
  private static final int COMPARED_EVERY = 4;

  /** What the replicas of one run have in common. */
  static final class Replicas {
    final List<EtcdCommand> commands = new ArrayList<>();
    private final Map<Long, Content> contents = new HashMap<>();
    private long latestIndex;
    private int starts;
    /** The model knows no imports. */
    private boolean hasImport;
  }

  private record Content(List<Long> numbers, Usage usage, List<Kv> keys, List<Saved.SavedLease> leases,
      Optional<Long> alarmMillis) {}

  private final World world;
  private final ModelStore model;
  private final Replicas replicas;
  private final LimitedCache cache;

  ObservedStore(StateMachine store, World world, ModelStore model, Replicas replicas) {
    super(store);
    this.world = world;
    this.model = model;
    this.replicas = replicas;
    cache = new LimitedCache(store.spilling().orElseThrow(), new SplittableRandom(31 * world.seed() + replicas.starts++));
  }

  @Override
  public Optional<Spilling> spilling() {
    return Optional.of(cache);
  }

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    cache.onCommand();
    byte[] reply = super.apply(index, timeMillis, command);
    world.look(() -> {
      if (index > replicas.latestIndex) {
        replicas.latestIndex = index;
        follow(EtcdCommand.CODEC.decodeTrusted(command), timeMillis);
      }
      if (index % COMPARED_EVERY == 0) {
        Content own = content();
        Content first = replicas.contents.computeIfAbsent(index, _ -> own);
        world.check(own.equals(first), EQUAL_STORES, "at index %d, replicas have %s and %s", index, first, own);
      }
    });
    return reply;
  }

  private void follow(EtcdCommand command, long timeMillis) {
    replicas.commands.add(command);
    replicas.hasImport |= command instanceof EtcdCommand.ImportStep;
    if (replicas.hasImport) {
      return;
    }
    if (command instanceof EtcdCommand.Batch batch) {
      model.onBatch(batch, timeMillis);
    } else if (command instanceof EtcdCommand.Expire) {
      model.onExpired(leases().stream().map(Saved.SavedLease::id).collect(Collectors.toSet()));
    }
    long revision = state().revision();
    world.check(revision == model.revision() && keys().equals(model.now()), ModelStore.MODEL,
        "after %s, the store has revision %d and %s, but the model %d and %s", command, revision, keys(),
        model.revision(), model.now());
  }

  private Content content() {
    State state = state();
    return new Content(List.of(state.revision(), state.floor(), state.sweptBelow(), state.latestImport().loaded()),
        state.usage(), keys(), leases(), alarm().map(StateMachine.Alarm::timeMillis));
  }

  private State state() {
    return (State) ask(new GetState());
  }

  private List<Kv> keys() {
    List<Kv> keys = new ArrayList<>();
    Optional<byte[]> from = Optional.of(new byte[0]);
    while (from.isPresent() && ask(Scan.of(KeySpan.ALL.from(from.get()), new AtRevision(0))) instanceof Scanned page) {
      page.entries().forEach(entry -> keys.add(Kv.of(entry)));
      from = page.next();
    }
    return keys;
  }

  private List<Saved.SavedLease> leases() {
    List<Saved.SavedLease> leases = new ArrayList<>();
    while (ask(new ListLeases(leases.isEmpty() ? 0 : leases.getLast().id())) instanceof LeasePage page
        && !page.leases().isEmpty()) {
      leases.addAll(page.leases());
    }
    return leases;
  }

  private EtcdReply ask(EtcdQuery query) {
    return EtcdReply.CODEC.decodeTrusted(query(EtcdQuery.CODEC.encode(query)).orElseThrow());
  }
}
