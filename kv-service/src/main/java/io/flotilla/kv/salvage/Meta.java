package io.flotilla.kv.salvage;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.AccessStateMachine;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.SectionedStateMachine;
import io.flotilla.raft.machine.StateMachine;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** What is left of the group {@code meta}. */
public record Meta(Election election, Registry registry, AccessList access) {
  /** Stands for the sections that a backup lacks, such as the jobs. */
  private static final class Skipped implements StateMachine {
    @Override
    public byte[] apply(long index, long timeMillis, byte[] command) {
      return new byte[0];
    }

    @Override
    public Optional<byte[]> query(byte[] query) {
      return Optional.empty();
    }

    @Override
    public SnapshotContent snapshot() {
      return _ -> { };
    }

    @Override
    public void restore(InputStream content) {}

    @Override
    public long sizeBytes() {
      return 0;
    }
  }

  static Meta replay(Election election) throws IOException {
    StateMachine registry = new RegistryStateMachine();
    StateMachine access = new AccessStateMachine();
    Map<Byte, StateMachine> sections = new TreeMap<>();
    IntStream.rangeClosed(-Byte.MAX_VALUE, -1).forEach(tag -> sections.put((byte) tag, new Skipped()));
    sections.put(AccessStateMachine.TAG, access);
    election.winner().replay(new SectionedStateMachine(registry, sections), _ -> { });
    byte[] any = RegistryStateMachine.newerThan(-1); // Both machines take the number of the state that the reader has.
    return new Meta(election,
        Registry.CODEC.decode(registry.query(any).orElseThrow()), AccessList.CODEC.decode(access.query(any).orElseThrow()));
  }
}
