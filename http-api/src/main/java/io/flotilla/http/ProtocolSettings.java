package io.flotilla.http;

import io.flotilla.settings.SettingsReader;
import java.time.Duration;

/**
 * The keys of {@code flotilla.http} for sockets and for the heads of requests.
 *
 * @param idleTimeout zero: none
 * @param sendBufferBytes of the kernel, for each connection. 0: the kernel decides, as for {@code receiveBufferBytes}
 * @param serverHeader empty: none
 */
public record ProtocolSettings(Duration idleTimeout, int backlog, int sendBufferBytes, int receiveBufferBytes, int maxTargetBytes,
    int maxHeaders, int maxHeaderNameBytes, int maxHeaderValueBytes, String serverHeader) {
  private static final int MAX_BUFFER_BYTES = 1 << 30;
  private static final int MAX_TEXT_BYTES = 16 << 20;
  private static final int MAX_COUNT = 1_000_000;

  static ProtocolSettings from(SettingsReader reader) {
    return new ProtocolSettings(
        reader.duration("flotilla.http.idle-timeout", Duration.ZERO, Duration.ofDays(10_000)),
        reader.integer("flotilla.http.backlog", 1, MAX_COUNT),
        (int) reader.size("flotilla.http.send-buffer-size", 0, MAX_BUFFER_BYTES),
        (int) reader.size("flotilla.http.receive-buffer-size", 0, MAX_BUFFER_BYTES),
        (int) reader.size("flotilla.http.max-target-size", 1, MAX_TEXT_BYTES),
        reader.integer("flotilla.http.max-headers", 1, MAX_COUNT),
        (int) reader.size("flotilla.http.max-header-name-size", 1, MAX_TEXT_BYTES),
        (int) reader.size("flotilla.http.max-header-value-size", 1, MAX_TEXT_BYTES),
        reader.anyText("flotilla.http.server-header"));
  }
}
