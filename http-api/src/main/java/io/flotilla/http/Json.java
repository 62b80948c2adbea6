package io.flotilla.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonLocation;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.exc.MismatchedInputException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.text.FileKind;
import io.flotilla.text.Utf8;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Parses JSON strictly, and writes it. */
public final class Json {
  /** Valid requests are at most three levels deep. Without a bound, a malicious document could overflow the stack. */
  private static final int MAX_NESTING_DEPTH = 16;

  private static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builder()
          .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_NESTING_DEPTH).build())
          .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .build())
      .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
      .addModule(new SimpleModule()
          .addSerializer(Optional.class, new OptionalSerializer())
          .addSerializer(LeaseId.class, ToStringSerializer.instance)
          .addSerializer(Key.class, new KeySerializer()))
      .addModule(WitnessFields.module())
      .build();
  /** Parts of the library's messages that only make sense to a Java programmer. */
  private static final Pattern INTERNALS = Pattern.compile(", from `[^`]*`| \\(start marker at .*| \\(maybe .*|: enable `.*", Pattern.DOTALL);
  private static final ObjectReader READER = MAPPER.readerFor(JsonNode.class);

  /** Writes an empty {@link Optional} as null. */
  private static final class OptionalSerializer extends JsonSerializer<Object> {
    @Override
    public void serialize(Object value, JsonGenerator json, SerializerProvider serializers) throws IOException {
      serializers.defaultSerializeValue(((Optional<?>) value).orElse(null), json);
    }

    @Override
    public boolean isEmpty(SerializerProvider serializers, Object value) {
      return ((Optional<?>) value).isEmpty();
    }
  }

  /** A key that is not UTF-8 has the text of another key. So a field such as {@code keyBytes} follows with its bytes. */
  private static final class KeySerializer extends JsonSerializer<Key> {
    @Override
    public void serialize(Key key, JsonGenerator json, SerializerProvider serializers) throws IOException {
      json.writeString(key.toString());
      boolean isUtf8 = Utf8.firstMalformed(key.utf8(), 0, key.utf8().length) == key.utf8().length;
      if (!isUtf8 && json.getOutputContext().inObject()) {
        json.writeBinaryField(json.getOutputContext().getCurrentName() + "Bytes", key.utf8());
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

  private static JsonNode parse(String place, byte[] body, Function<JsonLocation, String> position) {
    try {
      return READER.readValue(body);
    } catch (JsonProcessingException e) {
      JsonLocation at = e.getLocation();
      throw Problem.badRequest("%s: malformed JSON%s: %s"
          .formatted(place, at == null ? "" : position.apply(at),
              FileKind.of(body) instanceof FileKind.Text ? reason(e) : "it is " + FileKind.of(body).description())).refused();
    } catch (IOException e) { // The library reports malformed UTF-32 in this way.
      throw Problem.badRequest(place + ": malformed JSON: " + e.getMessage()).refused();
    }
  }

  private static String reason(JsonProcessingException malformed) {
    return malformed instanceof MismatchedInputException
        ? "unexpected text after the document" : INTERNALS.matcher(malformed.getOriginalMessage()).replaceAll("");
  }

  /** Writes one document. The components of a record become fields with the same names, in the same order. */
  public static byte[] write(Object document) {
    try {
      return MAPPER.writeValueAsBytes(document);
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException("writing to memory", e);
    }
  }
}
