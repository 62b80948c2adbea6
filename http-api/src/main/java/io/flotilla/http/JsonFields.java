package io.flotilla.http;

import io.flotilla.kv.Key;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Reads one JSON object of a request strictly. Error messages begin with the JSON pointer (RFC 6901) of the wrong value. */
public final class JsonFields {
  /** The body, or one of its lines. */
  private final String document;
  private final String pointer;
  private final JsonNode object;

  private JsonFields(String document, String pointer, JsonNode object) {
    this.document = document;
    this.pointer = pointer;
    this.object = object;
  }

  public static JsonFields of(String pointer, JsonNode node) {
    return of("body", pointer, node);
  }

  /** The object on one line of a body. {@code place} names the line in error messages. */
  public static JsonFields ofLine(String place, JsonNode node) {
    return of(place, "", node);
  }

  private static JsonFields of(String document, String pointer, JsonNode node) {
    if (!node.isObject()) {
      throw Problem.badRequest("%s%s: must be an object, not %s".formatted(document, at(pointer), kind(node))).refused();
    }
    return new JsonFields(document, pointer, node);
  }

  public void checkNames(List<String> allowed) {
    checkNames(allowed, List.of());
  }

  public void checkNames(List<String> allowed, List<String> alsoAllowed) {
    for (String name : object.propertyNames()) {
      if (!allowed.contains(name) && !alsoAllowed.contains(name)) {
        List<String> all = Stream.concat(allowed.stream(), alsoAllowed.stream()).toList();
        throw refused(name, "unknown field, must be one of " + String.join(", ", all));
      }
    }
  }

  public boolean has(String name) {
    return object.has(name);
  }

  public boolean isNull(String name) {
    return required(name).isNull();
  }

  public String string(String name) {
    JsonNode node = required(name);
    if (!node.isString()) {
      throw refused(name, "must be a string, not %s".formatted(kind(node)));
    }
    return wellFormed(name, node.stringValue());
  }

  /** Otherwise the surrogate would become a question mark when the text is stored. */
  private String wellFormed(String name, String text) {
    if (text.codePoints().anyMatch(codePoint -> codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE)) {
      throw refused(name, "contains an unpaired surrogate, which is not valid Unicode");
    }
    return text;
  }

  public Optional<String> optionalString(String name) {
    return has(name) ? Optional.of(string(name)) : Optional.empty();
  }

  public Key key(String name) {
    return Keys.of(pointer(name), string(name).getBytes(StandardCharsets.UTF_8));
  }

  public byte[] base64(String name, long maxBytes) {
    String text = string(name);
    byte[] value;
    try {
      value = Base64.getDecoder().decode(text);
    } catch (IllegalArgumentException e) {
      throw refused(name, "must be base64 as in RFC 4648 §4 (%s)".formatted(e.getMessage()));
    }
    if (!Base64.getEncoder().encodeToString(value).equals(text)) { // the decoder also accepts missing padding
      throw refused(name, "must be base64 as in RFC 4648 §4, with padding");
    }
    if (value.length > maxBytes) {
      throw Problem.of(Problem.Kind.TOO_LARGE, "%s: %d bytes, but at most %d are allowed".formatted(pointer(name), value.length, maxBytes)).refused();
    }
    return value;
  }

  public boolean bool(String name) {
    JsonNode node = required(name);
    if (!node.isBoolean()) {
      throw refused(name, "must be true or false, not %s".formatted(kind(node)));
    }
    return node.booleanValue();
  }

  public long number(String name) {
    return number(name, 0, Long.MAX_VALUE);
  }

  public long number(String name, long min, long max) {
    JsonNode node = required(name);
    if (!node.isIntegralNumber() || !node.canConvertToLong() || node.longValue() < min || node.longValue() > max) {
      throw refused(name, "must be a whole number from %d to %d, not %s".formatted(min, max, node.isNumber() ? node.asString() : kind(node)));
    }
    return node.longValue();
  }

  public List<JsonNode> array(String name) {
    JsonNode node = required(name);
    if (!node.isArray()) {
      throw refused(name, "must be an array, not %s".formatted(kind(node)));
    }
    List<JsonNode> elements = new ArrayList<>(node.size());
    node.forEach(elements::add);
    return elements;
  }

  public JsonFields object(String name) {
    return of(document, pointer + '/' + name, required(name));
  }

  /** The names of all fields, in their order. */
  public List<String> names() {
    return List.copyOf(object.propertyNames());
  }

  /** An array of objects. Empty if the field is missing. */
  public List<JsonFields> objects(String name) {
    List<JsonNode> elements = has(name) ? array(name) : List.of();
    return IntStream.range(0, elements.size()).mapToObj(i -> of(document, pointer + '/' + name + '/' + i, elements.get(i))).toList();
  }

  /** The only one of these fields that the object has. */
  public String oneOf(String... names) {
    List<String> given = Stream.of(names).filter(this::has).toList();
    if (given.size() != 1) {
      throw Problem.badRequest("%s%s: must have exactly one of %s, but has %s"
          .formatted(document, at(pointer), String.join(", ", names), given.isEmpty() ? "none" : String.join(" and ", given))).refused();
    }
    return given.getFirst();
  }

  /** An array of non-blank strings. Empty if the field is missing and not required. */
  public List<String> strings(String name, boolean required) {
    List<String> strings = new ArrayList<>();
    if (required || has(name)) {
      for (JsonNode element : array(name)) {
        if (!element.isString() || element.stringValue().isBlank()) {
          throw refused(name, "element %d must be a string that is not blank".formatted(strings.size()));
        }
        strings.add(wellFormed(name, element.stringValue()));
      }
    }
    return strings;
  }

  /** An object whose values are strings. */
  public SortedMap<String, String> stringsByName(String name) {
    JsonFields inner = object(name);
    SortedMap<String, String> strings = new TreeMap<>();
    inner.object.propertyNames().forEach(field -> strings.put(field, inner.string(field)));
    return strings;
  }

  public String pointer(String name) {
    return document + " at " + pointer + '/' + name.replace("~", "~0").replace("/", "~1");
  }

  public RefusedException refused(String name, String detail) {
    return Problem.badRequest("%s: %s".formatted(pointer(name), detail)).refused();
  }

  private JsonNode required(String name) {
    JsonNode node = object.get(name);
    if (node == null) {
      throw refused(name, "missing");
    }
    return node;
  }

  private static String at(String pointer) {
    return pointer.isEmpty() ? "" : " at " + pointer;
  }

  private static String kind(JsonNode node) {
    return switch (node.getNodeType()) {
      case ARRAY -> "an array";
      case OBJECT -> "an object";
      case NULL -> "null";
      default -> "a " + node.getNodeType().name().toLowerCase(java.util.Locale.ROOT);
    };
  }
}
