package io.flotilla.etcd.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.codec.ByteWriter;
import io.flotilla.text.JsonErrors;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.json.JsonFactory;

/** Translates requests from JSON to Protobuf's bytes. Like etcd, it skips the fields that it does not know. */
public final class JsonInput {
  private static final JsonFactory JSON = new JsonFactory();
  private static final Pattern INTEGER = Pattern.compile("-?[0-9]{1,20}");

  private final JsonParser json;

  private JsonInput(JsonParser json) {
    this.json = json;
  }

  /**
   * Translates the objects of a body, which follow each other without commas.
   *
   * @throws EtcdException the body is malformed, or has too many objects
   */
  public static List<byte[]> toProtobuf(Class<?> type, byte[] body, int maxMessages) {
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), body)) {
      List<byte[]> messages = new ArrayList<>();
      while (json.nextToken() != null) {
        if (messages.size() == maxMessages) {
          throw EtcdError.invalid("the body must have at most %d JSON objects".formatted(maxMessages)).exception();
        }
        messages.add(new JsonInput(json).message(type, "the body", 0));
      }
      return messages;
    } catch (JacksonException malformed) {
      throw EtcdError.invalid("malformed JSON: " + JsonErrors.plain(malformed.getOriginalMessage())).exception();
    }
  }

  private byte[] message(Class<?> type, String name, int depth) {
    require(json.hasToken(JsonToken.START_OBJECT), name, "an object");
    if (depth > Protobuf.MAX_DEPTH) {
      throw EtcdError.TOO_MANY_OPERATIONS.exception();
    }
    ByteWriter out = new ByteWriter(0);
    while (json.nextToken() == JsonToken.PROPERTY_NAME) {
      Optional<Schema.Slot> slot = Schema.of(type).withName(json.currentName());
      if (json.nextToken() == JsonToken.VALUE_NULL || slot.isEmpty()) {
        json.skipChildren();
      } else if (slot.get().isRepeated()) {
        require(json.hasToken(JsonToken.START_ARRAY), slot.get().name(), "an array");
        while (json.nextToken() != JsonToken.END_ARRAY) {
          writeValue(out, slot.get(), depth);
        }
      } else {
        writeValue(out, slot.get(), depth);
      }
    }
    return out.toByteArray();
  }

  private void writeValue(ByteWriter out, Schema.Slot slot, int depth) {
    Protobuf.tag(out, slot.number(), slot.isVarint() ? Protobuf.VARINT : Protobuf.WITH_LENGTH);
    switch (slot.kind()) {
      case NUMBER -> out.writeVarLong(number(slot));
      case FLAG -> out.writeVarLong(flag(slot) ? 1 : 0);
      case ENUM -> out.writeVarLong(json.hasToken(JsonToken.VALUE_STRING) ? constant(slot) : number(slot));
      case BYTES -> out.writeBytes(bytes(slot));
      case TEXT -> out.writeBytes(text(slot).getBytes(UTF_8));
      case MESSAGE -> out.writeBytes(message(slot.type(), slot.name(), depth + 1));
    }
  }

  private long number(Schema.Slot slot) {
    String text = json.getValueAsString("");
    require(INTEGER.matcher(text).matches() && new BigInteger(text).bitLength() < Long.SIZE, slot.name(),
        "a whole number of 64 bits");
    return Long.parseLong(text);
  }

  private boolean flag(Schema.Slot slot) {
    require(json.currentToken().isBoolean(), slot.name(), "true or false");
    return json.hasToken(JsonToken.VALUE_TRUE);
  }

  private int constant(Schema.Slot slot) {
    List<String> names = slot.constants().stream().limit(slot.constants().size() - 1L).map(Object::toString).toList();
    int number = names.indexOf(json.getString());
    require(number >= 0, slot.name(), "one of " + String.join(", ", names));
    return number;
  }

  /** The program base64 breaks long lines, and Protobuf's JSON allows the alphabet of URLs. */
  private byte[] bytes(Schema.Slot slot) {
    try {
      return Base64.getDecoder().decode(text(slot).replace("\n", "").replace("\r", "").replace('-', '+').replace('_', '/'));
    } catch (IllegalArgumentException _) {
      throw refusalOf(slot.name(), "in base64");
    }
  }

  private String text(Schema.Slot slot) {
    require(json.hasToken(JsonToken.VALUE_STRING), slot.name(), "a string");
    return json.getString();
  }

  private static void require(boolean holds, String name, String rule) {
    if (!holds) {
      throw refusalOf(name, rule);
    }
  }

  private static EtcdException refusalOf(String name, String rule) {
    return EtcdError.invalid("%s must be %s".formatted(name, rule)).exception();
  }
}
