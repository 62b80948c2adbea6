package io.flotilla.http.store;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.flotilla.kv.KvReply;
import java.nio.ByteBuffer;
import java.util.Base64;
import org.apache.pekko.http.javadsl.model.HttpEntity;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.util.ByteString;

/** Writes the lines that answer a pipeline, each with its line break. */
final class PipelineLines {
  private PipelineLines() {}

  /** The line for the response to a single request. Its body must be a JSON object. A problem has its own status. */
  static byte[] of(int index, HttpResponse single) {
    String retryAfter = single.getHeader("Retry-After").map(header -> "\"retryAfter\":" + header.value() + ',').orElse("");
    byte[] head = ("{\"index\":" + index + ',' + (single.status().isSuccess() ? "\"status\":200," : retryAfter))
        .getBytes(US_ASCII);
    ByteString members = ((HttpEntity.Strict) single.entity()).getData().drop(1);
    ByteBuffer line = ByteBuffer.allocate(head.length + members.size() + 1).put(head);
    members.copyToBuffer(line);
    return line.put((byte) '\n').array();
  }

  static byte[] of(int index, KvReply.Found found) {
    byte[] head = ("{\"index\":" + index + ",\"status\":200,\"value\":\"").getBytes(US_ASCII);
    byte[] value = Base64.getEncoder().encode(found.value());
    byte[] tail = ("\",\"version\":" + found.version() + ",\"revision\":" + found.revision() + "}\n").getBytes(US_ASCII);
    return ByteBuffer.allocate(head.length + value.length + tail.length).put(head).put(value).put(tail).array();
  }
}
