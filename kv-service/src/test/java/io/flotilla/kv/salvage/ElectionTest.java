package io.flotilla.kv.salvage;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.cluster.registry.RegistryCommand;
import io.flotilla.cluster.registry.RegistryInput;
import io.flotilla.kv.KvCommand;
import io.flotilla.persistence.StreamedSnapshot;
import io.flotilla.raft.LogEntry;
import io.flotilla.raft.Membership;
import io.flotilla.raft.PeerId;
import io.flotilla.raft.actor.RaftLogEvent;
import io.flotilla.raft.actor.SnapshotHeader;
import io.flotilla.raft.machine.LevelProtocol;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ElectionTest {
  private static final GroupId G1 = new GroupId("g1", 0);
  private static final Membership THREE = Membership.ofVoters(Stream.of("n1", "n2", "n3").map(PeerId::of).toList());
  private static final RaftLogEvent FOUNDED = new RaftLogEvent.Bootstrapped(THREE);

  private final Groups groups = new Groups();

  /** A replica is its id and the terms of its entries. With "!", its folder is damaged. */
  @ParameterizedTest
  @CsvSource({
      "n1=111,                n1, false",
      "n1=11 n2=111,          n2, true",
      "n1=12 n2=1111,         n1, true",
      "n1=11 n1=111,          n1, false", // two copies of one folder
      "n1=11 n2=111!,         n2, false",
      "n1=11 n2#7=111,        n2, false", // It has replaced n2, but does not vote yet.
      "n1=11 n4=111,          n4, false", // It is not a member.
      "n1=11 n2=,             n1, true",
      "n1=,                   ,   false"})
  void theMostUpToDateLogWins(String replicas, String winner, boolean hasMajority) {
    Salvage salvage = Groups.salvage(Stream.of(replicas.split(" ")).map(ElectionTest::parse));

    assertThat(salvage.groups()).extracting(group -> group.election().winner().place())
        .containsExactlyElementsOf(Stream.ofNullable(winner).toList());
    assertThat(salvage.groups().stream().anyMatch(group -> group.election().hasMajority())).isEqualTo(hasMajority);
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, true", "3, false"})
  void aWitnessNeverWinsAndVotesOnlyForALogThatIsAsNewAsItsOwn(int witnessed, boolean hasMajority) throws IOException {
    RaftLogEvent founded =
        new RaftLogEvent.Bootstrapped(Membership.ofVoters(Stream.of("n1", "n2", "n3.witness").map(PeerId::of).toList()));
    Replica witness = replica("n3.witness", founded, appended(0, IntStream.rangeClosed(1, witnessed)
        .mapToObj(index -> new LogEntry.Command(index, 1, 0, new byte[0])).toArray(LogEntry[]::new)));
    Salvage salvage = Groups.salvage(Stream.of(witness, replica("n2", founded, appended(0, append(1, 1, "a"), append(2, 1, "b")))));

    assertThat(Groups.valuesOf(salvage)).containsEntry("key", "ab");
    assertThat(salvage.groups().getFirst().election().hasMajority()).isEqualTo(hasMajority);
    assertThat(Groups.salvage(Stream.of(witness)).groups()).isEmpty();
  }

  @Test
  void aQuarantinedReplicaWinsOnlyIfItIsAlone() {
    groups.meta.apply(LevelProtocol.raise(5, Optional.empty()));
    assertThat(groups.change(new RegistryInput.ReplicaQuarantined("g1", "n1", 0))).isTrue();

    Salvage both = Groups.salvage(Stream.of(groups.meta.majority(), parse("n1=111"), parse("n2=11")));

    assertThat(both.groups().getFirst().election().winner().place()).isEqualTo("n2");
    assertThat(both.damage()).singleElement().asString().contains("g1 in n1 is quarantined");
    assertThat(Groups.salvage(Stream.of(groups.meta.majority(), parse("n1=111"))).groups()).hasSize(1);
  }

  @Test
  void theLatestMembershipDecidesAboutTheMajority() {
    Membership joint = new Membership(new TreeSet<>(List.of(PeerId.of("n4"))), THREE.voters(), new TreeSet<>());
    Replica n1 = replica("n1", FOUNDED, appended(0, new LogEntry.Reconfiguration(1, 1, joint)));

    assertThat(Groups.salvage(Stream.of(n1, parse("n2="))).groups().getFirst().election().hasMajority()).isFalse();
    assertThat(Groups.salvage(Stream.of(n1, parse("n2="), parse("n4="))).groups().getFirst().election().hasMajority())
        .isTrue();
  }

  @Test
  void anEntryThatALaterLeaderHasReplacedIsNotApplied() throws IOException {
    Replica n1 = replica("n1", FOUNDED, appended(0, append(1, 1, "a"), append(2, 1, "b")), appended(1, append(3, 1, "c")),
        appended(1, append(2, 2, "d")));

    assertThat(Groups.valuesOf(Groups.salvage(Stream.of(n1)))).containsEntry("key", "ad");
  }

  @Test
  void theNextReplicaStandsInForOneThatCannotBeRead() throws IOException {
    StreamedSnapshot garbage = new StreamedSnapshot(
        new SnapshotHeader(1, Optional.empty(), 9, 1, THREE, 0, List.of()), new Journal.Bytes(new byte[] {1}));
    Replica n1 = new Replica("n1", G1, PeerId.of("n1"), true, new Journal.Saved(Optional.of(garbage), List.of()));
    Replica n2 = replica("n2", FOUNDED, appended(0, append(1, 1, "a")));
    Replica n3 = replica("n3", FOUNDED, new RaftLogEvent.SnapshotInstalled(9, 1, THREE, 0));

    Salvage salvage = Groups.salvage(Stream.of(n1, n2, n3));

    assertThat(Groups.valuesOf(salvage)).containsEntry("key", "a");
    assertThat(salvage.groups().getFirst().election().hasMajority()).isFalse();
    assertThat(salvage.damage()).hasSize(2).anyMatch(line -> line.startsWith("The replica of g1 in n1 cannot be read"))
        .contains("The replica of g1 in n3 cannot be read: the snapshot at index 9 is missing");
  }

  @Test
  void anUnknownEntryIsSkippedOnlyAtLevelOne() {
    Journal g1 = groups.group("g1");
    LogEntry raise = new LogEntry.Command(1, 1, 0, LevelProtocol.raise(2, Optional.empty()));
    LogEntry unknown = new LogEntry.Command(2, 1, 0, new byte[] {1, 2, 3});
    g1.apply(new byte[] {1, 2, 3});

    assertThat(Groups.salvage(Stream.of(g1.majority())).damage()).isEmpty();
    assertThat(Groups.salvage(Stream.of(replica("n1", FOUNDED, appended(0, raise, unknown)))).damage())
        .singleElement().asString().contains("this version cannot read the entry at index 2 of level 2");
  }

  @Test
  void theGroupsOfOtherServicesAreOnlyNamed() {
    groups.change(new RegistryCommand.AddServiceGroup("counter_1", new TreeSet<>(List.of("n1"))));
    groups.meta.apply(LevelProtocol.raise(2, Optional.empty()));
    groups.change(new RegistryCommand.AddServiceGroup("counter_2", new TreeSet<>(List.of("n1"))));
    Replica files = new Replica("n1", new GroupId("files_1", 9), PeerId.of("n1"), true, parse("n1=1").history());

    Salvage salvage = Groups.salvage(Stream.of(groups.meta.majority(), files));

    assertThat(salvage.otherGroups()).as("counter_1 was refused at level 1").containsExactly("counter_2", "files_1");
    assertThat(salvage.groups()).isEmpty();
  }

  private static Replica parse(String text) {
    Matcher parts = Pattern.compile("(n\\d)(?:#(\\d))?=(\\d*)(!?)").matcher(text);
    assertThat(parts.matches()).isTrue();
    String terms = parts.group(3);
    LogEntry[] entries = IntStream.range(0, terms.length())
        .mapToObj(i -> new LogEntry.NoOp(i + 1L, terms.charAt(i) - '0')).toArray(LogEntry[]::new);
    PeerId peer = new PeerId(parts.group(1), parts.group(2) == null ? 0 : Long.parseLong(parts.group(2)));
    return new Replica(peer.node(), G1, peer, parts.group(4).isEmpty(),
        new Journal.Saved(Optional.empty(), List.of(FOUNDED, appended(0, entries))));
  }

  private static Replica replica(String node, RaftLogEvent... events) {
    return new Replica(node, G1, PeerId.of(node), true, new Journal.Saved(Optional.empty(), List.of(events)));
  }

  private static RaftLogEvent appended(long appliedIndex, LogEntry... entries) {
    return new RaftLogEvent.Appended(2, Optional.empty(), appliedIndex, List.of(entries));
  }

  private LogEntry append(long index, long term, String suffix) {
    return new LogEntry.Command(index, term, 0, KvCommand.CODEC.encode(groups.stamped(Groups.append("key", suffix))));
  }
}
