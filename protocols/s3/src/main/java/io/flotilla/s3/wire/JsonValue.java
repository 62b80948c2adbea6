package io.flotilla.s3.wire;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/** A value in a request's JSON document. {@code malformed} is the error for a wrong type. */
public record JsonValue(String name, Object value, S3Error malformed) {
  private static final int MAX_DEPTH = 8;
  private static final JsonFactory JSON = JsonFactory.builder().enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
      .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build()).build();

  public static JsonValue parse(String document, S3Error malformed) {
    try (JsonParser json = JSON.createParser(ObjectReadContext.empty(), document)) {
      if (json.nextToken() == null) {
        throw malformed.because("The document is empty");
      }
      JsonValue root = read(json, "the document", malformed);
      if (json.nextToken() != null) {
        throw malformed.because("The document must be one JSON object");
      }
      return root;
    } catch (JacksonException wrong) {
      String line = wrong.getLocation() == null ? "" : " in line " + wrong.getLocation().getLineNr();
      throw malformed.because("The document is not valid JSON%s, repeats a field, or is nested too deeply".formatted(line));
    }
  }

  /** A number, a boolean and null become their texts. */
  private static JsonValue read(JsonParser json, String name, S3Error malformed) {
    if (json.hasToken(JsonToken.START_OBJECT)) {
      Map<String, JsonValue> fields = new LinkedHashMap<>();
      while (json.nextToken() == JsonToken.PROPERTY_NAME) {
        String field = json.currentName();
        json.nextToken();
        fields.put(field, read(json, field, malformed));
      }
      return new JsonValue(name, new Fields(fields), malformed);
    }
    if (json.hasToken(JsonToken.START_ARRAY)) {
      List<JsonValue> items = new ArrayList<>();
      while (json.nextToken() != JsonToken.END_ARRAY) {
        items.add(read(json, name, malformed));
      }
      return new JsonValue(name, new Items(items), malformed);
    }
    return new JsonValue(name, json.getString(), malformed);
  }

  private record Fields(Map<String, JsonValue> byName) {}

  private record Items(List<JsonValue> all) {}

  public boolean isObject() {
    return value instanceof Fields;
  }

  public Map<String, JsonValue> fields() {
    return as(Fields.class, "an object").byName;
  }

  public JsonValue require(String field) {
    return find(field).orElseThrow(() -> malformed.because("%s must have the field %s".formatted(name, field)));
  }

  public Optional<JsonValue> find(String field) {
    return Optional.ofNullable(fields().get(field));
  }

  public List<JsonValue> items() {
    return as(Items.class, "an array").all;
  }

  /** A policy may leave out the brackets around a single item. */
  public List<JsonValue> oneOrMore() {
    List<JsonValue> all = value instanceof Items ? items() : List.of(this);
    if (all.isEmpty()) {
      throw malformed.because(name + " must not be empty");
    }
    return all;
  }

  public String text() {
    return as(String.class, "a text");
  }

  private <T> T as(Class<T> type, String description) {
    if (!type.isInstance(value)) {
      throw malformed.because("%s must be %s".formatted(name, description));
    }
    return type.cast(value);
  }
}
