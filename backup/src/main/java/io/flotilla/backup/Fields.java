package io.flotilla.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.text.JsonErrors;
import io.flotilla.text.Printable;
import io.flotilla.text.RawText;
import io.flotilla.text.Utf8;
import java.io.Reader;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Reads one JSON object of a file strictly. Each failure names the object's place. */
public final class Fields {
  private static final int MAX_DEPTH = 16;
  private static final int MAX_SHOWN_LENGTH = 80;
  private static final Instant END_OF_TIME = Instant.parse("9999-12-31T23:59:59Z");
  /** A line of many small values needs far more heap than its bytes. */
  private static final int MAX_LINE_TOKENS = 500_000;
  private static final ObjectMapper MAPPER = mapperWith(StreamReadConstraints.builder().maxTokenCount(MAX_LINE_TOKENS));
  private static final ObjectMapper DOCUMENT_MAPPER = mapperWith(StreamReadConstraints.builder());

  private final String place;
  /** The names of the enclosing fields, each with a dot. */
  private final String path;
  private final JsonNode object;
  private final Map<String, String> numberTexts;

  private Fields(String place, String path, JsonNode object) {
    this(place, path, object, Map.of());
  }

  private Fields(String place, String path, JsonNode object, Map<String, String> numberTexts) {
    this.place = place;
    this.path = path;
    this.object = object;
    this.numberTexts = numberTexts;
  }

  private static ObjectMapper mapperWith(StreamReadConstraints.Builder limits) {
    return JsonMapper.builder(JsonFactory.builder()
        .streamReadConstraints(limits.maxNestingDepth(MAX_DEPTH).maxStringLength(Lines.MAX_BYTES).build())
        .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION).build())
        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS).build();
  }

  /** Refuses anything but an object. {@code place} is a text such as "line 7". */
  public static Fields of(String place, JsonNode node) throws BadFileException {
    if (!node.isObject()) {
      throw new BadFileException(place, "must be a JSON object, not " + shown(node.toString()));
    }
    return new Fields(place, "", node);
  }

  /** A parser that refuses repeated fields, deep nesting, and strings that are longer than a line may be. */
  public static JsonParser parserOf(Reader text) {
    return DOCUMENT_MAPPER.createParser(text);
  }

  /** Why the parser has failed, for users. */
  public static String reasonOf(JacksonException malformed) {
    if (malformed.getCause() instanceof NumberFormatException) {
      return "a number has too large an exponent";
    }
    return isCutOff(malformed) ? "the JSON is truncated"
        : "malformed JSON: " + shown(JsonErrors.plain(malformed.getOriginalMessage()), 2 * MAX_SHOWN_LENGTH);
  }

  /** A key or a name for a message. A long one is shortened. */
  public static String quoted(String text) {
    return "'" + shown(text) + "'";
  }

  static Fields parse(String place, String line) throws BadFileException {
    NumberKeepingParser parser = new NumberKeepingParser(MAPPER.createParser(line));
    try (parser) {
      JsonNode node = parser.readValueAsTree();
      if (parser.nextToken() != null) {
        throw new BadFileException(place, "must have only one JSON object");
      }
      return new Fields(place, "", of(place, node).object, parser.numberTexts());
    } catch (JacksonException malformed) {
      if (parser.currentTokenCount() > MAX_LINE_TOKENS) {
        throw new BadFileException(place, "too many values: must have at most %s names, values and brackets".formatted(MAX_LINE_TOKENS));
      }
      throw new BadFileException(place, reasonOf(malformed) + (isCutOff(malformed) ? ", or does not end on this line" : ""));
    }
  }

  static ObjectNode newObject() {
    return MAPPER.createObjectNode();
  }

  static byte[] lineOf(ObjectNode object) {
    return (object + "\n").getBytes(UTF_8);
  }

  public void allowOnly(String... known) throws BadFileException {
    List<String> allowed = Arrays.asList(known);
    for (Map.Entry<String, JsonNode> field : object.properties()) {
      if (!allowed.contains(field.getKey())) {
        throw refused("unknown field '%s%s': must be one of %s"
            .formatted(path, shown(field.getKey()), String.join(", ", known)));
      }
    }
  }

  /** A field that is null counts as missing. */
  public boolean has(String name) {
    return object.hasNonNull(name);
  }

  public String text(String name) throws BadFileException {
    return textOf(name, required(name));
  }

  /** A string, a number or a boolean, as text. */
  public String scalar(String name) throws BadFileException {
    JsonNode node = required(name);
    if (node.isContainer()) {
      throw wrong(name, "must be a string, a number, true or false");
    }
    return node.isString() ? text(name) : numberTexts.getOrDefault(name, node.asString());
  }

  public boolean isArray(String name) {
    return object.path(name).isArray();
  }

  /** In the order of the file. */
  public List<String> fieldNames() {
    return List.copyOf(object.propertyNames());
  }

  /** A key that is given as text. */
  public Key key(String name) throws BadFileException {
    return keyOf(name, text(name).getBytes(UTF_8));
  }

  /** Checks the bytes that this field stands for. */
  public Key keyOf(String name, byte[] bytes) throws BadFileException {
    if (bytes.length < KvLimits.MIN_KEY_BYTES || bytes.length > KvLimits.MAX_KEY_BYTES) {
      throw refused("%s has %s bytes: must have %s to %s"
          .formatted(name, bytes.length, KvLimits.MIN_KEY_BYTES, KvLimits.MAX_KEY_BYTES));
    }
    if (Utf8.firstMalformed(bytes, 0, bytes.length) < bytes.length) {
      throw refused("%s '%s' is not UTF-8".formatted(name, shown(RawText.of(bytes))));
    }
    return new Key(bytes);
  }

  public byte[] base64(String name) throws BadFileException {
    String text = required(name).stringValue(null);
    // The decoder also accepts missing padding. Then a plain word would often pass.
    if (text != null && text.length() % 4 == 0) {
      try {
        return Base64.getDecoder().decode(text);
      } catch (IllegalArgumentException _) {
        // Refused below. The message leaves the value out, because it may be a secret.
      }
    }
    throw refused(path + name + " is not base64");
  }

  public long number(String name, long min, long max) throws BadFileException {
    JsonNode node = required(name);
    boolean isLong = node.isIntegralNumber() && node.canConvertToLong();
    if (!isLong || node.longValue() < min || node.longValue() > max) {
      throw wrong(name, "must be a whole number from %s to %s".formatted(min, max));
    }
    return node.longValue();
  }

  /** A failure that shows the field's value, and then the rule. */
  public BadFileException wrong(String name, String rule) {
    return refused("%s%s = %s: %s".formatted(path, name, shown(object.path(name).toString()), rule));
  }

  public BadFileException refused(String reason) {
    return new BadFileException(place, reason);
  }

  boolean flag(String name) throws BadFileException {
    if (!required(name).isBoolean()) {
      throw wrong(name, "must be true or false");
    }
    return required(name).booleanValue();
  }

  Instant time(String name) throws BadFileException {
    try {
      Instant time = Instant.parse(text(name));
      if (!time.isBefore(Instant.EPOCH) && !time.isAfter(END_OF_TIME)) {
        return time;
      }
    } catch (DateTimeException _) {
      // Refused below.
    }
    throw wrong(name, "must be a time such as 2030-01-31T12:00:00Z, in the years 1970 to 9999");
  }

  List<String> texts(String name) throws BadFileException {
    if (!required(name).isArray()) {
      throw wrong(name, "must be an array of strings");
    }
    List<String> texts = new ArrayList<>();
    for (JsonNode element : required(name)) {
      texts.add(textOf(name, element));
    }
    return List.copyOf(texts);
  }

  Fields object(String name) throws BadFileException {
    if (!required(name).isObject()) {
      throw wrong(name, "must be an object");
    }
    return new Fields(place, path + name + ".", required(name));
  }

  public List<Fields> objects(String name) throws BadFileException {
    if (!required(name).isArray() || !required(name).valueStream().allMatch(JsonNode::isObject)) {
      throw wrong(name, "must be an array of objects");
    }
    return required(name).valueStream().map(element -> new Fields(place, path + name + ".", element)).toList();
  }

  /** The names of the fields, for a message. */
  String names() {
    return shown(fieldNames().toString());
  }

  private JsonNode required(String name) throws BadFileException {
    if (!has(name)) {
      throw refused(path + name + " is missing");
    }
    return object.get(name);
  }

  private String textOf(String name, JsonNode node) throws BadFileException {
    if (!node.isString()) {
      throw wrong(name, "must be a string");
    }
    // Otherwise the surrogate would become a question mark when the text is stored.
    if (node.stringValue().codePoints().anyMatch(codePoint -> Character.getType(codePoint) == Character.SURROGATE)) {
      throw wrong(name, "must be valid Unicode, without an unpaired surrogate");
    }
    return node.stringValue();
  }

  private static boolean isCutOff(JacksonException malformed) {
    return malformed.getOriginalMessage().startsWith("Unexpected end-of-input");
  }

  private static String shown(String text) {
    return shown(text, MAX_SHOWN_LENGTH);
  }

  private static String shown(String text, int maxLength) {
    return Printable.line(text.length() <= maxLength ? text
        : text.substring(0, text.offsetByCodePoints(maxLength, -1)) + "...");
  }
}
