package io.flotilla.node;

import ch.qos.logback.classic.pattern.ClassicConverter;
import ch.qos.logback.classic.spi.ILoggingEvent;
import io.flotilla.text.Printable;

/** Writes the message of a log line. It may quote keys and names of files, which must not forge further lines. */
public final class PrintableMessage extends ClassicConverter {
  @Override
  public String convert(ILoggingEvent event) {
    return Printable.line(String.valueOf(event.getFormattedMessage()));
  }
}
