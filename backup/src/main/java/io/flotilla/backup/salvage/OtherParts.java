package io.flotilla.backup.salvage;

import io.flotilla.backup.BackupHeader;
import io.flotilla.backup.BackupReader;
import io.flotilla.backup.BackupWriter;
import io.flotilla.backup.PartRecord;
import io.flotilla.backup.contents.Parts;
import io.flotilla.cluster.access.S3KeyPart;
import io.flotilla.cluster.metering.QuotaPart;
import io.flotilla.kv.salvage.Election;
import io.flotilla.kv.salvage.Meta;
import io.flotilla.kv.salvage.ReplayedGroup;
import io.flotilla.kv.salvage.Salvage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Chooses the source of each part besides the keys and the users: the folders, or else the base. */
final class OtherParts {
  /** {@code revision} is a zxid for the tree. */
  private record Found(Election election, long revision) {}

  private final Salvage salvage;
  private final Set<String> without;
  /** All parts that the cluster had, as far as the folders or the base show it. */
  private final SortedSet<String> known = new TreeSet<>();
  private final Map<Protocol, Found> fromFolders = new EnumMap<>(Protocol.class);
  private final Set<String> fromBase = new TreeSet<>();
  private final List<byte[]> quotas;
  private Optional<Rescue.Base> base = Optional.empty();

  OtherParts(Salvage salvage, Set<String> without, Consumer<String> progress) {
    this.salvage = salvage;
    this.without = without;
    salvage.otherGroups().forEach(group -> known.add(Parts.ofGroup(group)));
    salvage.meta().ifPresent(this::addKnown);
    quotas = without.contains(Parts.QUOTAS) ? List.of() : salvage.meta().map(Meta::quotas).map(QuotaPart::recordsOf).orElse(List.of());
    for (Protocol protocol : Protocol.values()) {
      if (known.contains(protocol.part) && !without.contains(protocol.part)) {
        progress.accept(protocol.group);
        salvage.readOther(protocol.group, protocol::newMachine, group -> new Found(group.election(), protocol.copy(group, Optional.empty())))
            .ifPresent(found -> fromFolders.put(protocol, found));
      }
    }
  }

  private void addKnown(Meta meta) {
    if (meta.hasRegisters()) {
      known.add(Parts.REGISTERS);
    }
    if (!meta.quotas().byPrefix().isEmpty()) {
      known.add(Parts.QUOTAS);
    }
    if (!meta.access().equals(meta.access().withoutS3Keys())) {
      known.add(Parts.S3_KEYS);
    }
  }

  /** With {@code keepsFiles}, the new backup can use the base's packs. */
  void addBase(Rescue.Base earlier, boolean keepsFiles) {
    base = Optional.of(earlier);
    BackupHeader header = earlier.header();
    Set<String> saved = new TreeSet<>(header.parts());
    for (Protocol protocol : Protocol.values()) {
      protocol.revisionIn(header).ifPresent(revision -> {
        saved.add(protocol.part);
        // Revisions never fall, so a base with a higher one is newer than the replica.
        fromFolders.computeIfPresent(protocol, (_, found) -> found.revision < revision ? null : found);
      });
    }
    Set<String> had = new TreeSet<>(saved);
    had.addAll(header.lacks());
    if (salvage.meta().isPresent()) {
      had.remove(Parts.QUOTAS);
    }
    had.forEach(part -> known.remove(Parts.ofMachine(part))); // A service with a part of its own is no plain state machine.
    known.addAll(had);
    saved.stream().filter(part -> had.contains(part) && !without.contains(part) && !isFromFolders(part))
        .filter(part -> keepsFiles || !part.equals(Parts.FILES)).forEach(fromBase::add);
  }

  private boolean isFromFolders(String part) {
    return part.equals(Parts.QUOTAS) ? !quotas.isEmpty() : fromFolders.keySet().stream().anyMatch(protocol -> protocol.part.equals(part));
  }

  boolean isFromBase(String part) {
    return fromBase.contains(part);
  }

  private List<String> lacks() {
    return known.stream().filter(part -> !isFromBase(part) && !isFromFolders(part)).toList();
  }

  /** The parts that the backup would lack, although the user has not excluded them. S3 keys are saved only on request. */
  List<String> lost() {
    Parts.requireKnown(without, known);
    return lacks().stream().filter(part -> !without.contains(part) && !part.equals(Parts.S3_KEYS)).toList();
  }

  BackupHeader addTo(BackupHeader plain) {
    BackupHeader header = plain.withLacks(lacks());
    for (Protocol protocol : Protocol.values()) {
      if (fromFolders.containsKey(protocol)) {
        header = protocol.addTo(header, fromFolders.get(protocol).revision);
      } else if (isFromBase(protocol.part)) {
        header = protocol.addTo(header, protocol.revisionIn(base.orElseThrow().header()).orElseThrow());
      }
    }
    for (String part : base.map(earlier -> earlier.header().parts()).orElse(List.of())) {
      header = isFromBase(part) ? header.withPart(part) : header;
    }
    return quotas.isEmpty() ? header : header.withPart(Parts.QUOTAS);
  }

  /** {@code reader} is at the start of the base, if there is one. */
  void write(Optional<BackupReader> reader, BackupWriter file) throws IOException {
    for (Protocol protocol : Protocol.values()) {
      if (fromFolders.containsKey(protocol)) {
        ReplayedGroup.read(fromFolders.get(protocol).election, protocol.newMachine(), group -> protocol.copy(group, Optional.of(file)));
      } else if (isFromBase(protocol.part)) {
        protocol.copy(reader.orElseThrow(), file);
      }
    }
    if (reader.isPresent()) {
      copyRecords(reader.get(), file);
    }
    for (byte[] quota : quotas) {
      file.write(new PartRecord(Parts.QUOTAS, quota));
    }
  }

  private void copyRecords(BackupReader reader, BackupWriter file) throws IOException {
    for (Optional<PartRecord> next = reader.nextRecord(); next.isPresent(); next = reader.nextRecord()) {
      if (isFromBase(next.get().part()) && !isRevoked(next.get())) {
        file.write(next.get());
      }
    }
  }

  /** Otherwise an S3 key that was revoked after the base would work again. */
  private boolean isRevoked(PartRecord record) {
    return record.part().equals(Parts.S3_KEYS) && salvage.meta().filter(meta -> !S3KeyPart.isIn(meta.access(), record.data())).isPresent();
  }

  /** A sentence about each part. */
  List<String> describe() {
    List<String> lines = new ArrayList<>();
    fromFolders.forEach((protocol, found) -> lines.add(Parts.describe(protocol.part) + ": " + Report.originOf(found.election)));
    if (!quotas.isEmpty()) {
      lines.add(Parts.describe(Parts.QUOTAS) + ": from meta.");
    }
    fromBase.forEach(part -> lines.add("%s: from %s.".formatted(Parts.describe(part), base.orElseThrow().describe())));
    if (isFromBase(Parts.S3_KEYS) && salvage.meta().isPresent()) {
      lines.add("S3 keys that were revoked after that backup are left out. Those that were created after it must be issued again.");
    }
    lacks().forEach(part -> lines.add(Parts.describe(part) + ": left out."));
    return lines;
  }

  Stream<Election> elections() {
    return fromFolders.values().stream().map(Found::election);
  }
}
