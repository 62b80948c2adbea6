package io.flotilla.cluster.registry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RegistryStateMachineTest {
  private final RegistryStateMachine machine = new RegistryStateMachine();

  private static Stream<RegistryCommand> commands() {
    return Stream.of(
        RegistryFixture.found(),
        RegistryFixture.register("n1", "folder"),
        new RegistryCommand.AddGroup("g2", new TreeSet<>(List.of("n1", "n2")), "request", false),
        new RegistryCommand.RemoveGroup("g2"),
        new RegistryCommand.SetMembers("g1", Members.of(List.of("n1"), List.of("n2"))),
        new RegistryCommand.RepairNode("n1", "another"),
        new RegistryCommand.MembersInForce("g1", 7),
        new RegistryCommand.ReplicaRemoved("g1", "n3"));
  }

  @Test
  void aQueryReturnsTheWholeRegistry() throws IOException {
    long index = 0;
    for (RegistryCommand command : commands().toList()) {
      machine.apply(++index, 0, RegistryCommand.CODEC.encode(command));
    }
    Registry expected = RegistryFixture.after(Registry.EMPTY, commands().toArray(RegistryCommand[]::new));
    assertThat(Registry.CODEC.decode(machine.query(new byte[0]).orElseThrow())).isEqualTo(expected);
  }

  @Test
  void laterCommandsDoNotChangeASnapshot() throws IOException {
    machine.apply(1, 0, RegistryCommand.CODEC.encode(RegistryFixture.found()));
    byte[] before = machine.query(new byte[0]).orElseThrow();
    var snapshot = machine.snapshot();
    machine.apply(2, 0, RegistryCommand.CODEC.encode(RegistryFixture.register("n1", "folder")));
    ByteArrayOutputStream content = new ByteArrayOutputStream();
    snapshot.writeTo(content);
    RegistryStateMachine other = new RegistryStateMachine();
    other.restore(new ByteArrayInputStream(content.toByteArray()));
    assertThat(other.query(new byte[0]).orElseThrow()).isEqualTo(before);
  }

  @Test
  void theRefusalOfAVeryLongNameIsShort() throws IOException {
    machine.apply(1, 0, RegistryCommand.CODEC.encode(RegistryFixture.found()));
    RegistryCommand command = new RegistryCommand.SetMembers("g1", Members.ofVoters(List.of("a".repeat(100_000))));
    RegistryReply reply = RegistryReply.CODEC.decode(machine.apply(2, 0, RegistryCommand.CODEC.encode(command)));
    assertThat(reply).isInstanceOfSatisfying(RegistryReply.Refused.class, refused ->
        assertThat(refused.detail()).contains("must be 1 to 32").hasSize(RegistryReply.MAX_DETAIL_LENGTH));
  }

  @Test
  void aCommandWithATooLargeLengthIsMalformed() throws IOException {
    byte[] command = RegistryCommand.CODEC.encode(new RegistryCommand.RemoveGroup("g2"));
    command[command.length - 3] = Byte.MAX_VALUE; // the length of the text
    assertThat(RegistryReply.CODEC.decode(machine.apply(1, 0, command))).isInstanceOfSatisfying(RegistryReply.Refused.class, refused ->
        assertThat(refused.detail()).contains("malformed command", "more are missing"));
  }

  @Test
  void onlyANodeCanBeAWitnessAndOnlyFromLevelTwoOn() throws IOException {
    SortedSet<String> voters = new TreeSet<>(List.of("n1", "n2", "n3.witness"));
    RegistryCommand found = new RegistryCommand.Found(new TreeMap<>(Map.of("meta", voters)), new TreeMap<>());
    assertThat(replyTo(found)).asString().contains("needs level 2");
    assertThat(replyTo(RegistryFixture.register("n3.witness", "folder"))).asString().contains("needs level 2");

    machine.useLevel(2);
    assertThat(replyTo(found)).isEqualTo(new RegistryReply.Accepted(1));
    assertThat(replyTo(new RegistryCommand.AddGroup("g2.witness", voters, "request", false))).asString().contains("an id must be");
  }

  private RegistryReply replyTo(RegistryCommand command) throws IOException {
    return RegistryReply.CODEC.decode(machine.apply(1, 0, RegistryCommand.CODEC.encode(command)));
  }

  @Test
  void aMalformedCommandIsRefused() throws IOException {
    byte[] reply = machine.apply(1, 0, new byte[] {1, 99});
    assertThat(RegistryReply.CODEC.decode(reply)).isInstanceOf(RegistryReply.Refused.class);
    assertThat(RegistryReply.CODEC.decode(machine.apply(2, 0, new byte[0]))).isInstanceOf(RegistryReply.Refused.class);
  }
}
