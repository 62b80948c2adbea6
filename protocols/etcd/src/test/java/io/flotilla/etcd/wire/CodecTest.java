package io.flotilla.etcd.wire;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.etcd.wire.KvMessages.RangeRequest;
import io.flotilla.etcd.wire.KvMessages.RangeResponse;
import io.flotilla.etcd.wire.KvMessages.ResponseOp;
import io.flotilla.etcd.wire.KvMessages.TxnResponse;
import io.flotilla.etcd.wire.WatchMessages.FilterType;
import io.flotilla.etcd.wire.WatchMessages.WatchCreateRequest;
import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Seeded messages of every type pass both encodings unchanged, and damaged ones are refused cleanly. */
class CodecTest {
  private static final int ROUNDS = 60;
  private static final List<Long> NUMBERS = List.of(0L, 1L, 127L, 128L, -1L, Long.MIN_VALUE, Long.MAX_VALUE);

  private final RandomGenerator random = new SplittableRandom(1);

  static Stream<Class<? extends Record>> types() {
    return Stream.of(Method.values())
        .flatMap(method -> Stream.of(method.request().asSubclass(Record.class), method.response())).distinct();
  }

  @ParameterizedTest
  @MethodSource("types")
  void aMessageSurvivesProtobufAndJson(Class<? extends Record> type) {
    for (int round = 0; round < ROUNDS; round++) {
      byte[] bytes = Protobuf.encode(anyMessage(type, 0));

      byte[] json = new JsonOutput(type, bytes.length).translate(bytes);

      assertThat(Protobuf.encode(Protobuf.decode(type, bytes, Integer.MAX_VALUE))).isEqualTo(bytes);
      assertThat(JsonInput.toProtobuf(type, json, 1)).as(new String(json, UTF_8)).containsExactly(bytes);
    }
  }

  @ParameterizedTest
  @MethodSource("types")
  void slicesGiveTheSameJsonEvenWithoutTheLength(Class<? extends Record> type) {
    for (int round = 0; round < ROUNDS; round++) {
      byte[] bytes = Protobuf.encode(anyMessage(type, 0));
      JsonOutput sliced = new JsonOutput(type, Long.MAX_VALUE);
      ByteArrayOutputStream json = new ByteArrayOutputStream();

      sliced.begin(bytes);
      while (sliced.hasNext()) {
        json.writeBytes(sliced.next(1 + round % 20));
      }
      json.writeBytes(sliced.finish());

      assertThat(json.toByteArray()).isEqualTo(new JsonOutput(type, bytes.length).translate(bytes));
    }
  }

  @ParameterizedTest
  @MethodSource("types")
  void damageGivesAMessageOrAnErrorForTheClient(Class<? extends Record> type) {
    for (int round = 0; round < ROUNDS; round++) {
      byte[] bytes = Protobuf.encode(anyMessage(type, 0));
      byte[] json = new JsonOutput(type, bytes.length).translate(bytes);
      for (int damage = 0; damage < 5; damage++) {
        expectOnlyAnError(Code.INTERNAL, () -> Protobuf.decode(type, damaged(bytes), Integer.MAX_VALUE));
        expectOnlyAnError(Code.INVALID_ARGUMENT,
            () -> JsonInput.toProtobuf(type, damaged(json), 1)
            .forEach(message -> Protobuf.decode(type, message, Integer.MAX_VALUE)));
      }
    }
  }

  private static void expectOnlyAnError(Code code, Runnable decoding) {
    try {
      decoding.run();
    } catch (EtcdException refused) {
      assertThat(refused.error().code()).isEqualTo(code);
    }
  }

  @Test
  void aMessageInPiecesGivesTheSameJson() {
    KeyValue kv = new KeyValue(new byte[] {'a'}, 1, 2, 3, new byte[] {-1}, 0);
    byte[] range = Protobuf.encode(new RangeResponse(Optional.empty(), List.of(), true, 2));
    byte[] page = Protobuf.encode(new RangeResponse(Optional.empty(), List.of(kv), false, 0));
    long rangeBytes = range.length + 2L * page.length;
    List<byte[]> pieces = List.of(Protobuf.fieldHead(TxnResponse.RESPONSES,
        Protobuf.fieldBytes(ResponseOp.RANGE, rangeBytes)),
        Protobuf.fieldHead(ResponseOp.RANGE, rangeBytes), range, page, new byte[0], page);
    JsonOutput output = new JsonOutput(TxnResponse.class, pieces.stream().mapToInt(piece -> piece.length).sum());

    String json = pieces.stream().map(piece -> new String(output.translate(piece), UTF_8)).collect(Collectors.joining());

    String ofKey = "{'key':'YQ==','create_revision':'1','mod_revision':'2','version':'3','value':'/w=='}";
    assertThat(json.replace('"', '\''))
        .isEqualTo("{'responses':[{'response_range':{'more':true,'count':'2','kvs':[%s,%<s]}}]}".formatted(ofKey));
  }

  @ParameterizedTest
  @ValueSource(strings = {"{'key':'/+8=','range_end':'AA==','limit':'5','sort_order':'DESCEND'}",
      "{'key':'_-8','rangeEnd':'AA==\\n','limit':5,'sortOrder':2,'revision':null,'unknown':{'a':[1]}}"})
  void jsonMaySpellARequestInSeveralWays(String json) {
    byte[] bytes = JsonInput.toProtobuf(RangeRequest.class, json.replace('\'', '"').getBytes(UTF_8), 1).getFirst();

    assertThat(HexFormat.of().formatHex(bytes)).isEqualTo("0a02ffef" + "120100" + "1805" + "2802");
  }

  @Test
  void unknownFieldsAreSkippedAndPackedOnesAreRead() {
    byte[] bytes = HexFormat.of().parseHex("7801" + "790102030405060708" + "7a0100" + "7d01020304" + "2a020001" + "2805");

    assertThat(Protobuf.decode(WatchCreateRequest.class, bytes, 3).filters())
        .containsExactly(FilterType.NOPUT, FilterType.NODELETE, FilterType.UNKNOWN);
    assertThatThrownBy(() -> Protobuf.decode(WatchCreateRequest.class, bytes, 2))
        .hasMessageContaining("too many operations");
  }

  private Record anyMessage(Class<?> type, int depth) {
    Schema schema = Schema.of(type);
    Object[] components = schema.newComponents();
    for (Schema.Slot slot : schema.slots()) {
      if (random.nextInt(3 + depth) < 2) {
        components[slot.index()] = slot.isRepeated()
            ? Stream.generate(() -> anyValue(slot, depth)).limit(random.nextInt(3)).toList()
            : slot.kind() == Schema.Kind.MESSAGE ? Optional.of(anyValue(slot, depth)) : anyValue(slot, depth);
      }
    }
    return (Record) schema.create(components);
  }

  private Object anyValue(Schema.Slot slot, int depth) {
    byte[] bytes = new byte[random.nextInt(8) == 0 ? 200 : random.nextInt(4)];
    random.nextBytes(bytes);
    return switch (slot.kind()) {
      case NUMBER -> NUMBERS.get(random.nextInt(NUMBERS.size()));
      case FLAG -> random.nextBoolean();
      case ENUM -> slot.constantOf(random.nextInt(slot.constants().size() - 1));
      case BYTES -> bytes;
      case TEXT -> new String(bytes, ISO_8859_1);
      case MESSAGE -> anyMessage(slot.type(), depth + 1);
    };
  }

  private byte[] damaged(byte[] intact) {
    byte[] bytes = Arrays.copyOf(intact, random.nextInt(4) == 0 ? random.nextInt(intact.length + 3) : intact.length);
    for (int changes = bytes.length == 0 ? 0 : random.nextInt(3); changes > 0; changes--) {
      bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
    }
    return bytes;
  }
}
