package io.flotilla.scenarios.compatibility;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.MappingIterator;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * A request or a command with its answer: one line of a recorded file. {@code ${name}} stands for a variable. A text or
 * node that the line leaves out is null.
 *
 * @param request the method and the path. A line has either this or {@code command}
 * @param command the arguments of {@code flotilla}, with spaces between them
 * @param s3Key {@code ID:SECRET}. With it, the request is signed and goes to the S3 port
 * @param kill the id of a node of {@code up}, which is killed first
 * @param body a text is sent as it is, and an object as JSON
 * @param files are written into the working folder first
 * @param until a pattern. The exchange is repeated until its answer contains it. A stream or a process is ended then
 * @param keep variables to set, each with a pattern whose first group finds the value in the answer
 * @param words a pattern. Of an answer in plain text, only its matches are kept
 * @param varies the fields and headers of the answer that differ between runs. Only their types are compared
 * @param answer the status, some headers, and the body or output
 */
@JsonInclude(JsonInclude.Include.NON_EMPTY)
record Exchange(String request, String command, String s3Key, String kill, Map<String, String> headers,
    @JsonInclude(JsonInclude.Include.NON_NULL) JsonNode body, Map<String, String> files,
    String until, Map<String, String> keep, String words, List<String> varies, JsonNode answer) {
  /** Refuses a misspelt field, and keeps only the first of several documents, as the recorded answers did. */
  static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  Exchange {
    headers = Objects.requireNonNullElse(headers, Map.of());
    files = Objects.requireNonNullElse(files, Map.of());
    keep = Objects.requireNonNullElse(keep, Map.of());
    varies = Objects.requireNonNullElse(varies, List.of());
    body = body == null || body.isNull() ? null : body;
  }

  static List<Exchange> readAll(Path file) throws IOException {
    return parseAll(Files.readString(file));
  }

  static List<Exchange> parseAll(String text) throws IOException {
    try (MappingIterator<Exchange> exchanges = JSON.readerFor(Exchange.class).readValues(text)) {
      return exchanges.readAll();
    }
  }

  /** Fails if the file exists. */
  static void writeAll(List<Exchange> exchanges, Path file) throws IOException {
    List<String> lines = new ArrayList<>();
    for (Exchange exchange : exchanges) {
      lines.add(JSON.writeValueAsString(exchange));
    }
    Files.write(file, lines, StandardOpenOption.CREATE_NEW);
  }

  String title() {
    return request != null ? request : command;
  }

  Exchange withVarying(String field) {
    List<String> all = Stream.concat(varies.stream(), Stream.of(field)).toList();
    return new Exchange(request, command, s3Key, kill, headers, body, files, until, keep, words, all, answer);
  }

  Exchange withAnswer(JsonNode next) {
    return new Exchange(request, command, s3Key, kill, headers, body, files, until, keep, words, varies, next);
  }
}
