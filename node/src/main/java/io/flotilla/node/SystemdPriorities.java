package io.flotilla.node;

import static java.nio.charset.StandardCharsets.UTF_8;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.util.LevelToSyslogSeverity;
import ch.qos.logback.core.encoder.Encoder;
import ch.qos.logback.core.encoder.EncoderBase;
import ch.qos.logback.core.net.SyslogConstants;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;

/** Begins each line with its syslog priority. systemd's journal removes the prefix, and would otherwise take all lines for information. */
final class SystemdPriorities extends EncoderBase<ILoggingEvent> {
  private final Encoder<ILoggingEvent> lines;

  SystemdPriorities(Encoder<ILoggingEvent> lines) {
    this.lines = lines;
  }

  /** Whether standard error is the journal. The variable alone does not say so, because processes with other streams inherit it. */
  static boolean areRead() {
    String stream = System.getenv("JOURNAL_STREAM");
    if (stream == null) {
      return false;
    }
    try {
      Map<String, Object> error = Files.readAttributes(Path.of("/proc/self/fd/2"), "unix:dev,ino");
      return stream.equals(error.get("dev") + ":" + error.get("ino"));
    } catch (IOException _) {
      return false;
    }
  }

  /** For the last line of a process, which bypasses the log. */
  static String ofError(String text) {
    return areRead() ? prefixed(SyslogConstants.ERROR_SEVERITY, text) : text;
  }

  @Override
  public byte[] encode(ILoggingEvent event) {
    return (prefixed(LevelToSyslogSeverity.convert(event), new String(lines.encode(event), UTF_8)) + "\n").getBytes(UTF_8);
  }

  private static String prefixed(int priority, String text) {
    return text.lines().map(line -> "<" + priority + ">" + line).collect(Collectors.joining("\n"));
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
