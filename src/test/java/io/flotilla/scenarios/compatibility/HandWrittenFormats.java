package io.flotilla.scenarios.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.flotilla.cluster.access.AccessStateMachine;
import io.flotilla.cluster.access.S3SecretsMachine;
import io.flotilla.cluster.backup.BackupNotesMachine;
import io.flotilla.cluster.backup.PartialBackupMachine;
import io.flotilla.cluster.check.LastChecksMachine;
import io.flotilla.cluster.metering.QuotaMachine;
import io.flotilla.cluster.register.EpochMachine;
import io.flotilla.cluster.registry.MetaSection;
import io.flotilla.cluster.registry.RegistryStateMachine;
import io.flotilla.cluster.sharding.KeyRange;
import io.flotilla.files.namespace.NamespaceMachine;
import io.flotilla.kv.Key;
import io.flotilla.kv.LeaseId;
import io.flotilla.kv.ScanCursor;
import io.flotilla.kv.Topic;
import io.flotilla.kv.WatchId;
import io.flotilla.kv.store.KvStateMachine;
import io.flotilla.mapreduce.actor.JobsStateMachine;
import io.flotilla.raft.machine.SectionedStateMachine;
import io.flotilla.raft.machine.StateMachine;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The formats that do not follow from a type: ids that clients keep, tags of sections, snapshots, and effects of
 * commands.
 */
final class HandWrittenFormats {
  private static final HexFormat HEX = HexFormat.of();

  private HandWrittenFormats() {}

  static List<Format> all() throws IllegalAccessException {
    List<Format> formats = new ArrayList<>(ids());
    formats.addAll(sections());
    formats.addAll(ofLog("keys", () -> new KvStateMachine("g1", 0), SampleLogs.ofKeys()));
    formats.addAll(ofLog("meta", HandWrittenFormats::meta, SampleLogs.ofMeta()));
    formats.addAll(ofLog("tree", TreeSampleLog::machine, TreeSampleLog.entries()));
    formats.addAll(ofLog("files", NamespaceMachine::new, FileSamples.log()));
    formats.add(Format.writtenBy("chunk file", () -> HEX.formatHex(FileSamples.chunk())));
    formats.add(Format.writtenBy("chunk placement", FileSamples::placement));
    return formats;
  }

  private static List<Format> ids() {
    LeaseId lease = new LeaseId(Key.of("{job}"), 4711, "shop");
    Topic topic = Topic.prefix("a/");
    WatchId watch = WatchId.of(topic, 17).advance(List.of(new KeyRange("a/m", "a/t")), 300);
    return List.of(
        new Format("id lease", () -> show(lease.toString(), lease), sample -> {
          LeaseId read = LeaseId.parse(textOf(sample)).orElseThrow();
          return show(read.toString(), read);
        }),
        new Format("id watch", () -> show(watch.text(), watch), sample -> {
          WatchId read = WatchId.parse(topic, textOf(sample)).orElseThrow();
          return show(read.text(), read);
        }),
        new Format("id cursor", () -> cursor("a/next".getBytes(UTF_8)),
            sample -> cursor(ScanCursor.nextKey(textOf(sample)).orElseThrow())));
  }

  private static String cursor(byte[] nextKey) {
    return show(ScanCursor.of(nextKey), nextKey);
  }

  private static String show(String text, Object value) {
    return text + " " + SampleValues.describe(value);
  }

  private static String textOf(String sample) {
    return sample.substring(0, sample.indexOf(' '));
  }

  private static List<Format> sections() {
    return Stream.of(MetaSection.values())
        .map(section -> Format.withoutSample("section %s %s".formatted(section.tag(), TypeNames.of(machineOf(section))))).toList();
  }

  private static Class<? extends StateMachine> machineOf(MetaSection section) {
    return switch (section) {
      case JOBS -> JobsStateMachine.class;
      case ACCESS -> AccessStateMachine.class;
      case S3_SECRETS -> S3SecretsMachine.class;
      case EPOCH -> EpochMachine.class;
      case BACKUP_NOTES -> BackupNotesMachine.class;
      case PARTIAL_BACKUP -> PartialBackupMachine.class;
      case LAST_CHECKS -> LastChecksMachine.class;
      case QUOTAS -> QuotaMachine.class;
    };
  }

  /** The sections of level 1. */
  private static StateMachine meta() {
    return new SectionedStateMachine(new RegistryStateMachine(),
        Map.of(MetaSection.JOBS.tag(), new JobsStateMachine(), MetaSection.ACCESS.tag(), new AccessStateMachine()));
  }

  private static List<Format> ofLog(String name, Supplier<StateMachine> machines, List<byte[]> log) {
    Format written = Format.writtenBy("replay state-of-" + name, () -> {
      StateMachine machine = machines.get();
      replay(log, machine);
      return snapshotOf(machine);
    });
    return List.of(Format.writtenBy("replay replies-of-" + name, () -> replay(log, machines.get())), written,
        new Format("snapshot " + name, written.newSample(), sample -> {
          StateMachine machine = machines.get();
          machine.restore(new ByteArrayInputStream(HEX.parseHex(sample)));
          return snapshotOf(machine);
        }));
  }

  /** Returns the replies. */
  private static String replay(List<byte[]> log, StateMachine machine) {
    return IntStream.range(0, log.size()).mapToObj(i -> machine.apply(i + 1, 1000L * i, log.get(i)))
        .map(HEX::formatHex).collect(joining(" "));
  }

  private static String snapshotOf(StateMachine machine) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    machine.snapshot().writeTo(out);
    return HEX.formatHex(out.toByteArray());
  }
}
