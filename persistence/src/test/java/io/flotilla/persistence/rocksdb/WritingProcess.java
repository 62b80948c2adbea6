package io.flotilla.persistence.rocksdb;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.apache.pekko.actor.AbstractActor;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.AbstractPersistentActor;

/**
 * The process that {@link CrashTest} kills. Several persistent actors persist 1, 2, 3 and so on as fast as they can. The process prints
 * {@code recovered ID n} when an actor has replayed its events, and {@code acknowledged ID n} after each acknowledgement.
 * Its arguments are the folder and its level.
 */
final class WritingProcess {
  static final int ACTORS = 4;

  /** Large enough that log files fill up and are reused within a run. */
  private static final int EVENT_BYTES = 8 << 10;

  private WritingProcess() {}

  public static void main(String[] args) {
    TestSystem system = TestSystem.start(Path.of(args[0]), "flotilla.persistence.segment-size = 256 KiB");
    RocksPersistence.get(system.system()).follow(() -> Integer.parseInt(args[1]));
    IntStream.range(0, ACTORS).forEach(i -> system.system().actorOf(Props.create(Counter.class, "counter-" + i)));
  }

  /** Continues to count from the last persisted number. A gap in the replayed numbers fails the recovery and stops the process. */
  static final class Counter extends AbstractPersistentActor {
    private static final String NEXT = "next";

    private final String id;
    private long count;

    Counter(String id) {
      this.id = id;
    }

    @Override
    public String persistenceId() {
      return id;
    }

    @Override
    public Receive createReceiveRecover() {
      return receiveBuilder().match(byte[].class, event -> replayed(ByteBuffer.wrap(event).getLong())).build();
    }

    private void replayed(long number) {
      if (number != count + 1) {
        throw new IllegalStateException("%s: %d was replayed after %d".formatted(id, number, count));
      }
      count = number;
    }

    @Override
    public void onReplaySuccess() {
      report("recovered");
      self().tell(NEXT, self());
    }

    @Override
    public AbstractActor.Receive createReceive() {
      return receiveBuilder().matchEquals(NEXT, _ -> persistNext()).build();
    }

    private void persistNext() {
      byte[] event = ByteBuffer.allocate(EVENT_BYTES).putLong(count + 1).array();
      persist(event, _ -> acknowledged());
    }

    private void acknowledged() {
      count++;
      report("acknowledged");
      self().tell(NEXT, self());
    }

    private void report(String what) {
      System.out.println(what + " " + id + " " + count);
    }
  }
}
