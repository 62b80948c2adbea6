package io.flotilla.zookeeper.wire;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.zookeeper.wire.Bodies.Part;
import io.flotilla.zookeeper.wire.Request.Refused;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.apache.zookeeper.proto.AddWatchRequest;
import org.apache.zookeeper.proto.AuthPacket;
import org.apache.zookeeper.proto.CheckVersionRequest;
import org.apache.zookeeper.proto.ConnectRequest;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.CreateTTLRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.apache.zookeeper.proto.ReconfigRequest;
import org.apache.zookeeper.proto.RemoveWatchesRequest;
import org.apache.zookeeper.proto.SetACLRequest;
import org.apache.zookeeper.proto.SetDataRequest;
import org.apache.zookeeper.proto.SetWatches2;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class RequestParserTest {
  private static final Refused MALFORMED = new Refused(ErrorCode.MARSHALLING_ERROR);
  private static final Part CHECK = new Part(Opcode.CHECK, new CheckVersionRequest("/a", 3));
  private static final Part GET_DATA = new Part(Opcode.GET_DATA, new GetDataRequest("/a", true));
  private static final Part CREATE = new Part(Opcode.CREATE2, new CreateRequest("/a", new byte[3], Bodies.OPEN, 0));
  private static final List<String> PATHS = List.of("/a", "/b");
  private static final Map<Opcode, byte[]> SAMPLES = new EnumMap<>(Map.of(
      Opcode.CREATE_TTL, Bodies.of(new CreateTTLRequest("/a", null, Bodies.OPEN, 5, 100)),
      Opcode.SET_DATA, Bodies.of(new SetDataRequest("/a", new byte[9], -1)),
      Opcode.SET_ACL, Bodies.of(new SetACLRequest("/a", Bodies.OPEN, 0)),
      Opcode.MULTI, Bodies.multi(List.of(CREATE, CHECK)),
      Opcode.MULTI_READ, Bodies.multi(List.of(GET_DATA, GET_DATA)),
      Opcode.ADD_WATCH, Bodies.of(new AddWatchRequest("/a", 1)),
      Opcode.REMOVE_WATCHES, Bodies.of(new RemoveWatchesRequest("/a", 3)),
      Opcode.SET_WATCHES2, Bodies.of(new SetWatches2(7, PATHS, PATHS, PATHS, PATHS, PATHS)),
      Opcode.AUTH, Bodies.of(new AuthPacket(0, "digest", new byte[5]))));

  @Test
  void aWholeBodyIsDecodedAndEachCutOneIsRefused() {
    SAMPLES.forEach((opcode, body) -> {
      assertThat(RequestParser.parse(opcode.number(), body)).isNotInstanceOf(Refused.class);
      for (int length = 0; length < body.length; length++) {
        assertThat(RequestParser.parse(opcode.number(), Arrays.copyOf(body, length))).as("%s cut at %d", opcode, length).isEqualTo(MALFORMED);
      }
    });
  }

  /** A field that claims 2 GiB would end this test with a full heap. */
  @Test
  void damagedBodiesAreDecodedOrRefusedUnderEveryOpcode() {
    Random random = new Random(1);
    List<byte[]> samples = List.copyOf(SAMPLES.values());
    List<Opcode> opcodes = List.of(Opcode.values());
    int[] lengths = {-2, -1, 0, 1, Integer.MAX_VALUE - 16, Integer.MIN_VALUE};
    Set<Class<?>> seen = new HashSet<>();
    for (int i = 0; i < 50_000; i++) {
      byte[] body = samples.get(random.nextInt(samples.size())).clone();
      for (int damages = random.nextInt(3); damages > 0; damages--) {
        ByteBuffer.wrap(body).putInt(random.nextInt(body.length - 3), lengths[random.nextInt(lengths.length)]);
      }
      seen.add(RequestParser.parse(opcodes.get(random.nextInt(opcodes.size())).number(), body).getClass());
      var _ = Handshake.parse(body);
    }
    assertThat(seen).contains(Refused.class, Request.Create.class, Request.Multi.class, Request.SetWatches.class);
  }

  @ParameterizedTest
  @CsvSource({"13, UNIMPLEMENTED", "10, UNIMPLEMENTED", "20, UNIMPLEMENTED", "-10, UNIMPLEMENTED", "16, RECONFIG_DISABLED"})
  void otherOpcodesAreNotServed(int opcode, ErrorCode code) {
    assertThat(RequestParser.parse(opcode, Bodies.of(new ReconfigRequest(null, "1", null, -1)))).isEqualTo(new Refused(code));
  }

  @Test
  void aCutReconfigIsMalformed() {
    assertThat(RequestParser.parse(Opcode.RECONFIG.number(), new byte[3])).isEqualTo(MALFORMED);
  }

  @Test
  void aMultiHasOnlyItsOwnKindsOfParts() {
    assertThat(RequestParser.parse(Opcode.MULTI.number(), Bodies.multi(List.of(CHECK, GET_DATA)))).isEqualTo(MALFORMED);
    assertThat(RequestParser.parse(Opcode.MULTI_READ.number(), Bodies.multi(List.of(GET_DATA, CHECK)))).isEqualTo(MALFORMED);
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 5, 6, 7})
  void aMultiWithOtherFlagsThanItsOpcodeAllowsIsMalformed(int flags) {
    Part create = new Part(Opcode.CREATE, new CreateRequest("/a", null, Bodies.OPEN, flags));

    assertThat(RequestParser.parse(Opcode.MULTI.number(), Bodies.multi(List.of(CHECK, create)))).isEqualTo(MALFORMED);
  }

  @Test
  void aMultiReadAsksForNoWatch() {
    Request request = RequestParser.parse(Opcode.MULTI_READ.number(), Bodies.multi(List.of(GET_DATA)));

    assertThat(((Request.Read) request).watches()).isEmpty();
  }

  @Test
  void belowLevelSevenAMultiHasAtMostTenThousandParts() {
    assertThat(RequestParser.parse(Opcode.MULTI.number(), Bodies.multi(Collections.nCopies(10_000, CHECK)), 6))
        .isInstanceOf(Request.Multi.class);
    assertThat(RequestParser.parse(Opcode.MULTI.number(), Bodies.multi(Collections.nCopies(10_001, CHECK)), 6))
        .isEqualTo(new Refused(ErrorCode.BAD_ARGUMENTS));
  }

  @Test
  void theAnswerToAHandshakeHasItsLastByteOnlyIfTheRequestHasIt() {
    byte[] frame = Bodies.of(new ConnectRequest(0, 9, 4_000, 5, new byte[16], false));

    assertThat(Handshake.parse(frame).orElseThrow().expired()).hasSize(37).containsOnly(0, 16);
    assertThat(Handshake.parse(Arrays.copyOf(frame, frame.length - 1)).orElseThrow().expired()).hasSize(36);
    assertThat(Handshake.parse(Arrays.copyOf(frame, frame.length - 2))).isEmpty();
  }
}
