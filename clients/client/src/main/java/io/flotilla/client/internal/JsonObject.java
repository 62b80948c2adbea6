package io.flotilla.client.internal;

import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/**
 * A JSON object from an answer. Unknown fields are ignored, because answers may gain fields. Each getter throws a
 * {@link MalformedAnswerException} if its field is missing or has another type.
 */
public final class JsonObject {
  private static final int MAX_DEPTH = 32;
  /** Otherwise an answer of nothing but empty objects would take gigabytes. */
  private static final int MAX_TOKENS = 2_000_000;
  private static final JsonFactory PARSERS = JsonFactory.builder().streamReadConstraints(StreamReadConstraints.builder()
      .maxNestingDepth(MAX_DEPTH).maxTokenCount(MAX_TOKENS).maxStringLength(Exchange.MAX_ANSWER_BYTES).build()).build();

  private final Map<String, Object> fields;

  JsonObject(Map<String, Object> fields) {
    this.fields = fields;
  }

  static JsonObject parse(byte[] text, int from, int length) {
    try (JsonParser parser = PARSERS.createParser(ObjectReadContext.empty(), text, from, length)) {
      if (parser.nextToken() == JsonToken.START_OBJECT) {
        JsonObject object = readObject(parser);
        if (parser.nextToken() == null) {
          return object;
        }
      }
      throw new MalformedAnswerException("it is not one JSON object");
    } catch (JacksonException e) {
      throw new MalformedAnswerException("it is not JSON");
    }
  }

  private static JsonObject readObject(JsonParser parser) {
    Map<String, Object> fields = new HashMap<>();
    for (String name = parser.nextName(); name != null; name = parser.nextName()) {
      fields.put(name, readValue(parser, parser.nextToken()));
    }
    return new JsonObject(fields);
  }

  private static List<Object> readArray(JsonParser parser) {
    List<Object> items = new ArrayList<>();
    for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
      items.add(readValue(parser, token));
    }
    return items;
  }

  private static Object readValue(JsonParser parser, JsonToken token) {
    return switch (token) {
      case START_OBJECT -> readObject(parser);
      case START_ARRAY -> readArray(parser);
      case VALUE_STRING -> parser.getString();
      case VALUE_NUMBER_INT -> Long.valueOf(parser.getLongValue());
      case VALUE_NUMBER_FLOAT -> Double.valueOf(parser.getDoubleValue());
      case VALUE_TRUE, VALUE_FALSE -> Boolean.valueOf(parser.getBooleanValue());
      default -> null;
    };
  }

  /** Whether the field exists and is not null. */
  public boolean has(String name) {
    return fields.get(name) != null;
  }

  public long number(String name) {
    return field(name, Long.class);
  }

  public long number(String name, long ifAbsent) {
    return has(name) ? number(name) : ifAbsent;
  }

  public boolean bool(String name) {
    return field(name, Boolean.class);
  }

  public String string(String name) {
    return field(name, String.class);
  }

  public Optional<String> optionalString(String name) {
    return has(name) ? Optional.of(string(name)) : Optional.empty();
  }

  /** The bytes of a field in base64, or the body of a single read. */
  public byte[] bytes(String name) {
    if (fields.get(name) instanceof byte[] body) {
      return body;
    }
    try {
      return Base64.getDecoder().decode(string(name));
    } catch (IllegalArgumentException e) {
      throw new MalformedAnswerException("its field '" + name + "' is not base64");
    }
  }

  public JsonObject object(String name) {
    return field(name, JsonObject.class);
  }

  public List<JsonObject> objects(String name) {
    List<?> items = field(name, List.class);
    return items.stream().map(item -> as(name, item, JsonObject.class)).toList();
  }

  public List<String> strings(String name) {
    List<?> items = field(name, List.class);
    return items.stream().map(item -> as(name, item, String.class)).toList();
  }

  private <T> T field(String name, Class<T> type) {
    return as(name, fields.get(name), type);
  }

  private static <T> T as(String name, Object value, Class<T> type) {
    if (!type.isInstance(value)) {
      throw new MalformedAnswerException("its field '" + name + "' is missing or has the wrong type");
    }
    return type.cast(value);
  }
}
