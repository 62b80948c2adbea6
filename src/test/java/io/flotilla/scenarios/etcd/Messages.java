package io.flotilla.scenarios.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.etcd.wire.JsonInput;
import io.flotilla.etcd.wire.JsonOutput;
import io.flotilla.etcd.wire.Method;
import java.util.Base64;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** Turns JSON with single quotes into requests, and responses into JSON that two servers should have in common. */
final class Messages {
  private static final ObjectMapper JSON = new ObjectMapper();

  private Messages() {}

  static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(ISO_8859_1));
  }

  static byte[] encode(Method method, String json) {
    return JsonInput.toProtobuf(method.request(), json.replace('\'', '"').getBytes(UTF_8), 1).getFirst();
  }

  static JsonNode decode(Method method, byte[] response) {
    return parse(new String(new JsonOutput(method.response(), response.length).translate(response), UTF_8));
  }

  /** Leaves out the ids and the term of the server. */
  static JsonNode parse(String json) {
    try {
      JsonNode node = JSON.readTree(json);
      node.findValues("header").forEach(header -> ((ObjectNode) header).retain("revision"));
      return node;
    } catch (JacksonException malformed) {
      throw new AssertionError(json, malformed);
    }
  }

  static JsonNode error(int code, String message) {
    return JSON.createObjectNode().put("code", code).put("message", message);
  }
}
