package io.flotilla.zookeeper.tree;

import static io.flotilla.zookeeper.tree.TreeDriver.createZnode;
import static io.flotilla.zookeeper.tree.TreeDriver.operation;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.zookeeper.wire.Bodies;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Opcode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuotasTest {
  private static final String QUOTA = "/zookeeper/quota/a";

  private final TreeDriver tree = new TreeDriver(TreeStateMachine.HISTORY_BYTES);
  private final Attachment session = tree.open();

  @Test
  void limitsInZooKeepersFormatAreReadBack() {
    Random random = new Random(1);
    for (int round = 0; round < 2_000; round++) {
      Map<String, Long> written = new HashMap<>();
      Stream.of("count", "bytes", "byteHardLimit", "countHardLimit")
          .forEach(name -> written.put(name, random.nextBoolean() ? -1 : random.nextLong(1L << random.nextInt(1, 59))));
      byte[] text = "count=%s,bytes=%s=;byteHardLimit=%s;countHardLimit=%s".formatted(written.get("count"), written.get("bytes"),
          written.get("byteHardLimit"), written.get("countHardLimit")).getBytes(UTF_8);
      written.values().removeIf(value -> value < 0);
      assertThat(Quotas.fieldsIn(text)).isEqualTo(written);

      text[random.nextInt(text.length)] = (byte) random.nextInt();
      assertThat(Quotas.fieldsIn(text).values()).allMatch(value -> value >= 0);
    }
  }

  @Test
  void anEarlierQuotaIsCountedAtTheLevelAndRefusesOnlyWhereItIsEnforced() {
    tree.write(session, createZnode("/a", 0), createZnode(QUOTA, 0), createZnode(QUOTA + "/zookeeper_limits", 0),
        createZnode(QUOTA + "/zookeeper_stats", 0), createZnode("/a/1", 0),
        operation(Opcode.SET_DATA, Bodies.of(new SetDataRequest(QUOTA + "/zookeeper_limits", "countHardLimit=3".getBytes(UTF_8), -1))));
    tree.machine.useLevel(Quotas.LEVEL);

    assertThat(writeWithinQuotas(createZnode("/a/2", 0), createZnode("/a/3", 0), createZnode("/b", 0)))
        .containsExactly(ErrorCode.OK, ErrorCode.QUOTA_EXCEEDED, ErrorCode.OK);
    assertThat(tree.write(session, createZnode("/a/3", 0))).containsExactly(ErrorCode.OK);
  }

  /** Old logs are replayed, so below the level a write leaves the stored use alone. */
  @ParameterizedTest
  @CsvSource({"5, false, ''", "5, true, ''", "6, false, 'count=2,bytes=0'", "6, true, 'count=2,bytes=0'"})
  void fromLevel6OnTheTreeKeepsTheUse(int level, boolean restarts, String use) throws IOException {
    String stats = QUOTA + "/zookeeper_stats";
    tree.write(session, createZnode("/a", 0), createZnode(QUOTA, 0), createZnode(QUOTA + "/zookeeper_limits", 0), createZnode(stats, 0));
    tree.machine.useLevel(level);
    if (restarts) {
      tree.machine.restore(new ByteArrayInputStream(tree.snapshot()));
    }

    tree.write(session, createZnode("/a/1", 0));

    String state = new String(tree.snapshot(), ISO_8859_1);
    assertThat(Pattern.compile("count=\\d,bytes=\\d").matcher(state).results().map(MatchResult::group).collect(joining())).isEqualTo(use);
  }

  @Test
  void aRefusedMultiLeavesNeitherZnodesNorUse() {
    tree.machine.useLevel(Quotas.LEVEL);
    tree.write(session, createZnode("/a", 0), createZnode(QUOTA, 0), createZnode(QUOTA + "/zookeeper_limits", 0),
        createZnode(QUOTA + "/zookeeper_stats", 0),
        operation(Opcode.SET_DATA, Bodies.of(new SetDataRequest(QUOTA + "/zookeeper_limits", "countHardLimit=2".getBytes(UTF_8), -1))));

    writeWithinQuotas(operation(Opcode.MULTI, Bodies.multi(Stream.of("/a/1", "/a/2")
        .map(path -> new Bodies.Part(Opcode.CREATE, new CreateRequest(path, new byte[0], Bodies.OPEN, 0))).toList())));

    assertThat(tree.exists(session, "/a/1")).isFalse();
    assertThat(writeWithinQuotas(createZnode("/a/1", 0), createZnode("/a/2", 0))).containsExactly(ErrorCode.OK, ErrorCode.QUOTA_EXCEEDED);
  }

  private List<ErrorCode> writeWithinQuotas(Run.Operation... operations) {
    TreeReply reply = tree.apply(new TreeCommand.WriteWithinQuotas(tree.nextWrite(session, operations), Optional.empty(), false));
    return ((TreeReply.Answers) reply).answers().stream().map(Answer::error).toList();
  }
}
