package io.flotilla.cli.transfer;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Content;
import io.flotilla.backup.Fields;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.CharacterCodingException;
import java.util.Optional;
import java.util.function.Supplier;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.JacksonIOException;
import tools.jackson.databind.JsonNode;

/** One large JSON document with an array of entries. Only one entry is in memory at a time. */
final class JsonDocument {
  /** Reads the whole document. */
  interface Reading {
    void read(JsonDocument document) throws IOException;
  }

  /** Takes the entries of an array. */
  interface Entries {
    void add(String place, JsonNode entry) throws IOException;
  }

  private final BoundedEntries text;
  private final JsonParser parser;
  private long entries;
  private boolean isInArray;

  private JsonDocument(BoundedEntries text, JsonParser parser) {
    this.text = text;
    this.parser = parser;
  }

  /** Also refuses text after the document. */
  static void read(Content content, Reading reading) throws IOException {
    BoundedEntries text = new BoundedEntries(new InputStreamReader(content, UTF_8.newDecoder()));
    try (JsonParser parser = Fields.parserOf(text)) {
      JsonDocument document = new JsonDocument(text, parser);
      reading.read(document);
      if (document.located(parser::nextToken) != null) {
        throw document.refused("the input must have only one JSON document");
      }
    }
  }

  /** Whether the field is there, and is not 0. Numbers of 64 bits are sometimes written as strings. */
  static boolean isSet(JsonNode entry, String name) {
    return entry.hasNonNull(name) && !entry.get(name).asString("").equals("0");
  }

  /** Skips the brace with which the document is known to begin. */
  void beginObject() throws IOException {
    located(parser::nextToken);
  }

  /** Empty at the end of the object. */
  Optional<String> nextField() throws IOException {
    return Optional.ofNullable(located(parser::nextName));
  }

  JsonNode nextValue() throws IOException {
    located(parser::nextToken);
    return located(parser::<JsonNode>readValueAsTree);
  }

  /** Reads the next value, which must be an array. */
  void forEachEntry(Entries action) throws IOException {
    if (located(parser::nextToken) != JsonToken.START_ARRAY) {
      throw refused("the keys must be a JSON array");
    }
    isInArray = true;
    while (located(parser::nextToken) != JsonToken.END_ARRAY) {
      String place = place(parser.currentTokenLocation());
      action.add(place, located(parser::<JsonNode>readValueAsTree));
      entries++;
      text.beginEntry();
    }
    isInArray = false;
  }

  long entries() {
    return entries;
  }

  BadFileException refused(String reason) {
    return new BadFileException(place(parser.currentLocation()), reason);
  }

  /** etcdctl prints only one line, so the line alone would not help. */
  private String place(TokenStreamLocation location) {
    return "line " + location.getLineNr() + (isInArray ? ", entry " + (entries + 1) : "");
  }

  /** Adds the place to a failure of the parser, or of the stream below it. */
  private <T> T located(Supplier<T> step) throws IOException {
    try {
      return step.get();
    } catch (JacksonIOException unreadable) {
      throw switch (unreadable.getCause()) {
        case CharacterCodingException _ -> refused("the text is not UTF-8, here or soon after");
        case BadFileException damaged -> refused(damaged.getMessage());
        case IOException other -> other;
      };
    } catch (JacksonException malformed) {
      throw refused(Fields.reasonOf(malformed));
    }
  }
}
