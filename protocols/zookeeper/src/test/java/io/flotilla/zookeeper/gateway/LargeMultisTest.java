package io.flotilla.zookeeper.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.traffic.Refusal;
import io.flotilla.zookeeper.gateway.LocalGateway.Client;
import io.flotilla.zookeeper.wire.Bodies;
import io.flotilla.zookeeper.wire.Bodies.Part;
import io.flotilla.zookeeper.wire.ErrorCode;
import io.flotilla.zookeeper.wire.Opcode;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.apache.zookeeper.proto.CreateRequest;
import org.apache.zookeeper.proto.DeleteRequest;
import org.apache.zookeeper.proto.GetDataRequest;
import org.junit.jupiter.api.Test;

class LargeMultisTest {
  private final LocalGateway gateway = new LocalGateway();

  @Test
  void onlyTheFrameLimitsTheOperationsOfAMulti() {
    Client client = gateway.connect();
    List<String> paths = IntStream.range(0, 10_500).mapToObj(number -> "/" + number).toList();

    client.call(Opcode.MULTI, multiOf(paths, path -> new Part(Opcode.CREATE, new CreateRequest(path, null, Bodies.OPEN, 0))));
    assertThat(client.lastError()).isZero();
    client.call(Opcode.MULTI_READ, multiOf(paths, LargeMultisTest::getData));
    assertThat(client.lastError()).isZero();
    client.call(Opcode.MULTI, multiOf(paths, path -> new Part(Opcode.DELETE, new DeleteRequest(path, -1))));
    assertThat(client.lastError()).isZero();

    client.call(Opcode.EXISTS, new GetDataRequest(paths.getLast(), false));
    assertThat(client.lastError()).isEqualTo(ErrorCode.NO_NODE.number());
    assertThat(gateway.refusals).isEmpty();
  }

  @Test
  void aMultiReadWhoseAnswerIsTooLargeClosesTheConnection() {
    Client client = gateway.connect();
    client.call(Opcode.CREATE, new CreateRequest("/large", new byte[500_000], Bodies.OPEN, 0));
    client.call(Opcode.MULTI_READ, multiOf(Collections.nCopies(8, "/large"), LargeMultisTest::getData));
    assertThat(client.frames).hasSize(3);

    client.call(Opcode.MULTI_READ, multiOf(Collections.nCopies(9, "/large"), LargeMultisTest::getData));

    assertThat(client.frames.size()).isEqualTo(3);
    assertThat(client.closeReason).contains(CloseReason.RESPONSE_TOO_LARGE);
    assertThat(gateway.refusals).map(Refusal::setting).containsExactly("flotilla.zookeeper.max-bytes-in-flight");
  }

  /** After a lost connection, the client would repeat this read forever. */
  @Test
  void aMultiReadThatCannotBeSplitGetsAnError() {
    Client client = gateway.connect();
    IntStream.range(0, 5).forEach(number ->
        client.call(Opcode.CREATE, new CreateRequest("/" + number + "x".repeat(900_000), null, Bodies.OPEN, 0)));

    client.call(Opcode.MULTI_READ, Bodies.multi(List.of(new Part(Opcode.GET_CHILDREN, new GetDataRequest("/", false)))));

    assertThat(client.lastError()).isEqualTo(ErrorCode.MARSHALLING_ERROR.number());
    assertThat(client.closeReason).isEmpty();
    assertThat(gateway.refusals).map(Refusal::setting).containsExactly("flotilla.zookeeper.max-bytes-in-flight");
  }

  private static Part getData(String path) {
    return new Part(Opcode.GET_DATA, new GetDataRequest(path, false));
  }

  private static byte[] multiOf(List<String> paths, Function<String, Part> part) {
    return Bodies.multi(paths.stream().map(part).toList());
  }
}
