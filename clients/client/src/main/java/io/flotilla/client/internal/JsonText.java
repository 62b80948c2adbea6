package io.flotilla.client.internal;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import tools.jackson.core.io.JsonStringEncoder;

/** Builds a JSON object for a request, on one line. Not thread-safe. */
public final class JsonText {
  private final StringBuilder text = new StringBuilder("{");

  public JsonText with(String name, String value) {
    JsonStringEncoder.getInstance().quoteAsString(value, field(name).append('"'));
    text.append('"');
    return this;
  }

  public JsonText with(String name, long value) {
    field(name).append(value);
    return this;
  }

  public JsonText with(String name, boolean value) {
    field(name).append(value);
    return this;
  }

  public JsonText with(String name, JsonText object) {
    field(name).append(object);
    return this;
  }

  /** Adds the bytes in base64. */
  public JsonText with(String name, byte[] value) {
    field(name).append('"').append(Base64.getEncoder().encodeToString(value)).append('"');
    return this;
  }

  /** Adds an array of objects that are already text. */
  public JsonText withObjects(String name, List<String> objects) {
    field(name).append('[').append(String.join(",", objects)).append(']');
    return this;
  }

  private StringBuilder field(String name) {
    return text.append(text.length() == 1 ? "\"" : ",\"").append(name).append("\":");
  }

  byte[] utf8() {
    return toString().getBytes(StandardCharsets.UTF_8);
  }

  @Override
  public String toString() {
    return text + "}";
  }
}
