package io.flotilla.kv.salvage;

import io.flotilla.cluster.access.AccessList;
import io.flotilla.cluster.access.AccessStateMachine;
import io.flotilla.cluster.metering.QuotaMachine;
import io.flotilla.cluster.metering.QuotaTable;
import io.flotilla.cluster.register.EpochMachine;
import io.flotilla.cluster.register.RegisterEpoch;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.raft.actor.WitnessMachine;
import io.flotilla.raft.machine.SectionedStateMachine;
import io.flotilla.raft.machine.StateMachine;
import java.io.IOException;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** What is left of the group {@code meta}. {@code hasRegisters} is true if a register was ever used. */
public record Meta(Election election, Registry registry, AccessList access, QuotaTable quotas, boolean hasRegisters) {
  static Meta replay(Election election) throws IOException {
    StateMachine registry = new RegistryStateMachine();
    StateMachine access = new AccessStateMachine();
    StateMachine quotas = new QuotaMachine(() -> { });
    StateMachine epoch = new EpochMachine();
    Map<Byte, StateMachine> sections = new TreeMap<>();
    // A backup lacks the other sections, such as the jobs, so their commands are skipped.
    IntStream.rangeClosed(-Byte.MAX_VALUE, -1).forEach(tag -> sections.put((byte) tag, new WitnessMachine()));
    sections.put(MetaSection.ACCESS.tag(), access);
    sections.put(MetaSection.QUOTAS.tag(), quotas);
    sections.put(MetaSection.EPOCH.tag(), epoch);
    election.winner().replay(new SectionedStateMachine(registry, sections), _ -> { });
    byte[] any = RegistryStateMachine.newerThan(-1); // Both machines take the number of the state that the reader has.
    return new Meta(election,
        Registry.CODEC.decode(registry.query(any).orElseThrow()), AccessList.CODEC.decode(access.query(any).orElseThrow()),
        QuotaTable.CODEC.decode(quotas.query(new byte[0]).orElseThrow()),
        RegisterEpoch.CODEC.decode(epoch.query(new byte[0]).orElseThrow()).exists());
  }
}
