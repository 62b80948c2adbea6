package io.flotilla.node;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.ThrowableProxyUtil;
import ch.qos.logback.core.encoder.EncoderBase;
import io.flotilla.text.Printable;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Writes each event of the log as one line of JSON. Logback's own encoder would pass on characters that are not
 * {@link Printable}, and its field {@code message} has the placeholders instead of the values.
 */
final class JsonLines extends EncoderBase<ILoggingEvent> {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** The line that says why the process ends. No level or filter of the log may hide it. */
  static String lastLine(String reason) {
    return line(Instant.now(), Level.ERROR, NodeMain.class.getName(), reason).toString();
  }

  @Override
  public byte[] encode(ILoggingEvent event) {
    ObjectNode line = line(event.getInstant(), event.getLevel(), event.getLoggerName(), event.getFormattedMessage());
    if (event.getThrowableProxy() != null) {
      line.put("exception", Printable.lines(ThrowableProxyUtil.asString(event.getThrowableProxy())));
    }
    return (line + "\n").getBytes(StandardCharsets.UTF_8);
  }

  private static ObjectNode line(Instant time, Level level, String logger, String message) {
    return JsonNodeFactory.instance.objectNode()
        .put("time", TIME.format(time))
        .put("level", level.toString())
        .put("logger", logger)
        .put("message", Printable.line(String.valueOf(message)));
  }

  @Override
  public byte[] headerBytes() {
    return new byte[0];
  }

  @Override
  public byte[] footerBytes() {
    return new byte[0];
  }
}
