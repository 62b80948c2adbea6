package io.flotilla.http.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.flotilla.http.Response;
import io.flotilla.kv.KvReply;
import java.nio.ByteBuffer;
import java.util.Base64;

/** Writes the lines that answer a pipeline, each with its line break. */
final class PipelineLines {
  private PipelineLines() {}

  /** The line for the response to a single request. Its body must be a JSON object. A problem has its own status. */
  static byte[] of(int index, Response single) {
    String retryAfter = single.header("Retry-After").map(seconds -> "\"retryAfter\":" + seconds + ',').orElse("");
    byte[] head = ("{\"index\":" + index + ',' + (single.isSuccess() ? "\"status\":200," : retryAfter))
        .getBytes(US_ASCII);
    byte[] object = single.bytes();
    return ByteBuffer.allocate(head.length + object.length).put(head).put(object, 1, object.length - 1).put((byte) '\n').array();
  }

  static byte[] of(int index, KvReply.Found found) {
    byte[] head = ("{\"index\":" + index + ",\"status\":200,\"value\":\"").getBytes(US_ASCII);
    byte[] value = Base64.getEncoder().encode(found.value());
    byte[] tail = ("\",\"version\":" + found.version() + ",\"revision\":" + found.revision() + "}\n").getBytes(US_ASCII);
    return ByteBuffer.allocate(head.length + value.length + tail.length).put(head).put(value).put(tail).array();
  }
}
