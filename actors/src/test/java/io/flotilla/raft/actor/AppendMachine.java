package io.flotilla.raft.actor;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.codec.Level;
import io.flotilla.persistence.SnapshotContent;
import io.flotilla.raft.machine.CommandCheck;
import io.flotilla.raft.machine.StateMachine;
import io.flotilla.raft.machine.UnknownEntryException;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/**
 * A state machine that appends each command and a semicolon to one text. It throws an exception at the command and the query {@code boom},
 * and an error at the command {@code crash}. The query {@code until x} waits for x in the text. It cannot decode the commands
 * {@code malformed} and {@code of a later version}, but its check finds only the first. After the command {@code work} it has an
 * alarm that is always due, and whose command {@code step} takes 200 ms.
 */
final class AppendMachine implements StateMachine {
  private static final String BOOM = "boom";
  private static final String CRASH = "crash";
  private static final String STEP = "step";
  private static final String UNTIL = "until ";

  private final StringBuilder applied = new StringBuilder();

  @Override
  public byte[] apply(long index, long timeMillis, byte[] command) {
    String text = new String(command, UTF_8);
    if (text.equals(BOOM)) {
      throw new IllegalArgumentException(BOOM);
    }
    if (text.equals(CRASH)) {
      throw new StackOverflowError(CRASH);
    }
    if (text.equals("malformed") || text.equals("of a later version")) {
      UnknownEntryException.throwUnlessUnchecked(index, Level.HIGHEST, text);
    }
    if (text.equals(STEP)) {
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
    applied.append(text).append(';');
    return ("applied " + text).getBytes(UTF_8);
  }

  @Override
  public Optional<Alarm> alarm() {
    return Optional.of(new Alarm(-1, STEP.getBytes(UTF_8))).filter(_ -> applied.indexOf("work;") == 0);
  }

  @Override
  public CommandCheck commandCheck() {
    return command -> Optional.of("refused".getBytes(UTF_8)).filter(_ -> new String(command, UTF_8).equals("malformed"));
  }

  @Override
  public Optional<byte[]> query(byte[] query) {
    if (new String(query, UTF_8).equals(BOOM)) {
      throw new IllegalArgumentException(BOOM);
    }
    boolean isNotYet = new String(query, UTF_8).startsWith(UNTIL) && applied.indexOf(new String(query, UTF_8).substring(UNTIL.length())) < 0;
    return isNotYet ? Optional.empty() : Optional.of(applied.toString().getBytes(UTF_8));
  }

  @Override
  public SnapshotContent snapshot() {
    byte[] content = applied.toString().getBytes(UTF_8);
    return out -> out.write(content);
  }

  @Override
  public void restore(InputStream content) throws IOException {
    applied.setLength(0);
    applied.append(new String(content.readAllBytes(), UTF_8));
  }

  @Override
  public long sizeBytes() {
    return applied.length();
  }
}
