package io.flotilla.scenarios.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.IntNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/**
 * The answer to a request, or the exit status and the output of a command.
 *
 * @param errors what a command has printed as errors or progress. It is only shown, never compared
 */
record Answer(int status, Map<String, String> headers, String text, String errors) {
  /** Of a longer text, only the digest is recorded. */
  private static final int MAX_CHARACTERS = 2000;

  /** The form in which this answer is recorded and compared. */
  JsonNode toJson(Exchange exchange) {
    ObjectNode json = Exchange.JSON.createObjectNode().put("status", status);
    if (!headers.isEmpty()) {
      json.set("headers", Exchange.JSON.valueToTree(headers));
    }
    if (exchange.words() != null) {
      ObjectNode words = json.putObject("words");
      Pattern.compile(exchange.words()).matcher(text).results().map(MatchResult::group).sorted()
          .forEach(word -> words.put(word, true));
    } else if (text.startsWith("{") || text.startsWith("[")) {
      json.set("body", Exchange.JSON.readTree(text));
    } else {
      json.put("body", text.length() <= MAX_CHARACTERS ? text : "digest " + Digest.of(text.getBytes(UTF_8)));
    }
    return withoutVarying(json, exchange.varies(), false);
  }

  /** Keeps the tokens, paths and times of one run out of the recorded file. */
  private static JsonNode withoutVarying(JsonNode json, List<String> varying, boolean varies) {
    if (json instanceof ArrayNode array) {
      Stream<JsonNode> elements = array.valueStream().map(element -> withoutVarying(element, varying, varies));
      return Exchange.JSON.createArrayNode().addAll((varies ? elements.distinct() : elements).toList());
    }
    json.properties().forEach(field ->
        field.setValue(withoutVarying(field.getValue(), varying, varies || varying.contains(field.getKey()))));
    if (varies && json.isString()) {
      return StringNode.valueOf("*");
    }
    return varies && json.isNumber() ? IntNode.valueOf(0) : json;
  }
}
