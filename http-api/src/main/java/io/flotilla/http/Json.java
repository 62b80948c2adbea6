package io.flotilla.http;

import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.text.FileKind;
import io.flotilla.text.JsonErrors;
import io.flotilla.text.Utf8;
import java.util.function.Function;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.ObjectReader;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.ToStringSerializer;

/** Parses JSON strictly, and writes it. */
public final class Json {
  /** Valid requests are at most three levels deep. Without a bound, a malicious document could overflow the stack. */
  private static final int MAX_NESTING_DEPTH = 16;

  /** Jackson 2's defaults keep the bytes of the responses: the order of fields, the names of enums, and the escapes. */
  private static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builderWithJackson2Defaults()
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_NESTING_DEPTH).build())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build())
      .configureForJackson2()
      .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
      .addModule(new SimpleModule()
          .addSerializer(LeaseId.class, ToStringSerializer.instance)
          .addSerializer(Key.class, new KeySerializer()))
      .addModule(WitnessFields.module())
      .build();
  private static final ObjectReader READER = MAPPER.readerFor(JsonNode.class);

  /** A key that is not UTF-8 has the text of another key. So a field such as {@code keyBytes} follows with its bytes. */
  private static final class KeySerializer extends ValueSerializer<Key> {
    @Override
    public void serialize(Key key, JsonGenerator json, SerializationContext context) {
      json.writeString(key.toString());
      boolean isUtf8 = Utf8.firstMalformed(key.utf8(), 0, key.utf8().length) == key.utf8().length;
      if (!isUtf8 && json.streamWriteContext().inObject()) {
        json.writeBinaryProperty(json.streamWriteContext().currentName() + "Bytes", key.utf8());
      }
    }
  }

  private Json() {}

  /** Parses one document. If it is malformed, the error message contains the line and column. */
  public static JsonNode parse(byte[] body) {
    if (body.length == 0) {
      throw Problem.badRequest("body: empty, must be one JSON object").refused();
    }
    return parse("body", body, at -> " at line %d, column %d".formatted(at.getLineNr(), at.getColumnNr()));
  }

  /** Parses one line of a body, which is not blank. {@code place} names it in error messages. */
  public static JsonNode parseLine(String place, byte[] line) {
    return parse(place, line, at -> " at column " + at.getColumnNr());
  }

  private static JsonNode parse(String place, byte[] body, Function<TokenStreamLocation, String> position) {
    try {
      return READER.readValue(body);
    } catch (JacksonIOException e) { // The library reports malformed UTF-32 in this way.
      throw Problem.badRequest(place + ": malformed JSON: " + e.getOriginalMessage()).refused();
    } catch (JacksonException e) {
      TokenStreamLocation at = e.getLocation();
      throw Problem.badRequest("%s: malformed JSON%s: %s"
          .formatted(place, at == null ? "" : position.apply(at),
              FileKind.of(body) instanceof FileKind.Text ? reason(e) : "it is " + FileKind.of(body).description())).refused();
    }
  }

  private static String reason(JacksonException malformed) {
    return malformed instanceof MismatchedInputException
        ? "unexpected text after the document" : JsonErrors.plain(malformed.getOriginalMessage());
  }

  /** Writes one document. The components of a record become fields with the same names, in the same order. */
  public static byte[] write(Object document) {
    return MAPPER.writeValueAsBytes(document);
  }
}
