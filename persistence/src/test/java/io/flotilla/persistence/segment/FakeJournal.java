package io.flotilla.persistence.segment;

import static org.assertj.core.api.Assertions.assertThat;

import io.flotilla.persistence.CompactionStep;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;

/** The real segments over fake files and a fake lower tier. An event's bytes follow from its id and number, and replays check them. */
final class FakeJournal {
  static final int SEGMENT_BYTES = 16 << 10;

  final Power power = new Power();
  final FakeFiles files = new FakeFiles(power);
  final FakeTier lower = new FakeTier(power);
  private final SegmentSettings settings;
  private final Random salts = new Random(1);
  SegmentLog log;

  FakeJournal(SegmentSettings settings) {
    this.settings = settings;
    start();
  }

  FakeJournal() {
    this(new SegmentSettings(SEGMENT_BYTES, true));
  }

  SegmentScan scan() {
    return SegmentScan.of(files, lower);
  }

  void start() {
    log = SegmentLog.recover(scan(), lower, settings, salts);
  }

  static SerializedEvent event(String id, long number, int bytes) {
    byte[] payload = new byte[bytes];
    Arrays.fill(payload, (byte) (id.hashCode() + number));
    return new SerializedEvent(number, new byte[] {(byte) number}, payload);
  }

  void append(String id, int bytes, long... numbers) {
    assertThat(log.maybeAppend(new EventWrite(id, LongStream.of(numbers).mapToObj(number -> event(id, number, bytes)).toList()))).isTrue();
  }

  /** Each event gets a sync. */
  void write(String id, long first, long last, int bytes) {
    for (long number = first; number <= last; number++) {
      append(id, bytes, number);
      log.sync();
    }
  }

  void delete(String id, long upTo) {
    lower.delete(id, upTo);
    log.onDeleted(id, upTo);
  }

  CompactionStep tidy(SegmentLog.Aim aim, long roomBytes) {
    CompactionStep step;
    do {
      step = log.tidy(aim, () -> roomBytes);
    } while (step == CompactionStep.UNFINISHED);
    return step;
  }

  void tidy() {
    assertThat(tidy(SegmentLog.Aim.SPEED, Long.MAX_VALUE)).isEqualTo(CompactionStep.FINISHED);
  }

  List<Long> replay(String id) {
    return replay(id, log.read(id, 0, Long.MAX_VALUE));
  }

  List<Long> replay(String id, EventReader reader) {
    try (reader) {
      List<SerializedEvent> found = new ArrayList<>(lower.eventsOf(id).headMap(reader.lowerTierUpTo(), true).values());
      reader.forEach(found::add);
      for (SerializedEvent event : found) {
        SerializedEvent expected = event(id, event.sequenceNr(), event.payload().length);
        if (!Arrays.equals(event.payload(), expected.payload()) || !Arrays.equals(event.envelope(), expected.envelope())) {
          throw new AssertionError("event %d of %s has other bytes".formatted(event.sequenceNr(), id));
        }
      }
      return found.stream().map(SerializedEvent::sequenceNr).toList();
    }
  }

  static List<Long> numbers(long first, long last) {
    return LongStream.rangeClosed(first, last).boxed().toList();
  }
}
