package io.flotilla.client.internal;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.zip.CRC32;

/**
 * An HTTP request that can go to any node.
 *
 * @param target the encoded path and query
 */
public record Message(String method, String target, Map<String, String> headers, byte[] body) {
  private static final HexFormat HEX = HexFormat.of().withUpperCase();

  public static Message of(String method, String path) {
    return new Message(method, path, Map.of(), new byte[0]);
  }

  /** Appends a key, a name or a fixed word to the path. */
  public Message withSegment(String text) {
    return new Message(method, target + '/' + encode(text), headers, body);
  }

  public Message withParameter(String name, Object value) {
    char separator = target.indexOf('?') < 0 ? '?' : '&';
    return new Message(method, target + separator + name + '=' + encode(value.toString()), headers, body);
  }

  public Message withHeader(String name, String value) {
    Map<String, String> more = new HashMap<>(headers);
    more.put(name, value);
    return new Message(method, target, more, body);
  }

  public Message withBody(byte[] bytes) {
    return new Message(method, target, headers, bytes);
  }

  public Message withBody(JsonText json) {
    return withHeader("Content-Type", "application/json").withBody(json.utf8());
  }

  /** The CRC-32 of the decoded path. With it, a node notices if a proxy has turned the key {@code a//b} into {@code a/b}. */
  long pathChecksum() {
    int query = target.indexOf('?');
    String path = URLDecoder.decode(query < 0 ? target : target.substring(0, query), StandardCharsets.UTF_8);
    CRC32 checksum = new CRC32();
    checksum.update(path.getBytes(StandardCharsets.UTF_8));
    return checksum.getValue();
  }

  /** Encodes dots too. Otherwise a proxy could read the key {@code ..} as a step up the path. */
  private static String encode(String text) {
    StringBuilder encoded = new StringBuilder();
    for (byte next : text.getBytes(StandardCharsets.UTF_8)) {
      if (next > 0 && (Character.isLetterOrDigit(next) || next == '-' || next == '_')) {
        encoded.append((char) next);
      } else {
        HEX.toHexDigits(encoded.append('%'), next);
      }
    }
    return encoded.toString();
  }
}
