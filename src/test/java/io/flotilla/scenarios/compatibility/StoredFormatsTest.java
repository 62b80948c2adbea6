package io.flotilla.scenarios.compatibility;

import io.flotilla.codec.Since;
import io.flotilla.scenarios.compatibility.Ledger.Line;
import io.flotilla.text.KnownTexts;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares everything that is stored, or sent to other nodes and clients, with {@code formats.txt}. */
class StoredFormatsTest {
  private static final ActorSystem<Void> SYSTEM = ActorSystem.create(Behaviors.empty(), "flotilla");
  private static final String NEW_CASE = """
      For a new field or command, add a case with a new name and @Since(%d). It may wrap the old record, as \
      KvCommand.ClaimedWrite does.""".formatted(Levels.OPEN);
  private static final String MORE_STATE = """
      For more state, add a named part to the snapshot or a section to meta, and write it only from its level on.""";

  @AfterAll
  static void stop() {
    SYSTEM.terminate();
  }

  @Test
  void everyFormatIsListedAndUnchanged(@TempDir Path folder) throws Exception {
    Ledger ledger = new Ledger(Levels.FOLDER.resolve("formats.txt"));
    TypeFormats encoded = new TypeFormats(SYSTEM);
    Map<String, Format> today = new LinkedHashMap<>();
    encoded.all().forEach(format -> today.put(format.subject(), format));
    HandWrittenFormats.all().forEach(format -> today.put(format.subject(), format));
    ShuffleFormats.all(folder).forEach(format -> today.put(format.subject(), format));
    for (Field text : KnownTexts.class.getFields()) {
      String subject = "text " + text.getName();
      today.put(subject, Format.writtenBy(subject, () -> "'" + text.get(null) + "'"));
    }

    List<Line> promised = RetiredTypes.linesInForce(ledger, today.keySet());
    // A changed record also spoils the samples of all types that contain it. Their failures would hide the cause.
    List<Line> gone = promised.stream().filter(line -> !today.containsKey(line.subject())).toList();
    gone.forEach(line -> ledger.broken(line, successor(line, today.keySet(), ledger), advice(line)));
    if (gone.isEmpty()) {
      promised.forEach(line -> checkSample(line, today.get(line.subject()), ledger));
      encoded.types().forEach(type -> checkLevel(type, ledger));
    }

    List<Line> missing = new ArrayList<>();
    for (Format format : today.values()) {
      if (gone.isEmpty() && ledger.find(format.subject()).isEmpty()) {
        missing.add(Line.unreleased(format.subject(), format.newSample().call()));
      }
    }
    ledger.verify(missing, "Older nodes cannot read them, so write them only from level %d on.".formatted(Levels.OPEN));
  }

  /** Names the new line that has the same type, id or position. */
  private static String successor(Line line, Set<String> today, Ledger ledger) {
    return today.stream().filter(subject -> ledger.find(subject).isEmpty() && head(subject).equals(head(line.subject())))
        .findFirst().map(subject -> "today it is: " + subject).orElse("today it is missing");
  }

  private static String head(String subject) {
    return subject.replaceFirst("^(\\S+ [^ (]+).*", "$1");
  }

  private static void checkSample(Line line, Format format, Ledger ledger) {
    try {
      String again = format.roundTrip().of(line.sample());
      if (!again.equals(line.sample())) {
        ledger.broken(line, "its sample is %s%n  today it is   %s".formatted(line.sample(), again), advice(line));
      }
    } catch (Exception e) {
      ledger.broken(line, "its sample can no longer be read: " + e, advice(line));
    }
  }

  private static void checkLevel(Class<?> type, Ledger ledger) {
    if (type.isRecord()) {
      int level = levelOf(TypeFormats.recordSubject(type), ledger);
      since(type).filter(since -> since != level).ifPresent(since -> ledger.forbidden(
          "@Since(%d) on %s".formatted(since, TypeNames.of(type)), "This record belongs to level %d.".formatted(level)));
    }
    List<Class<?>> cases = EncodedTypes.casesOf(type);
    int first = cases.stream().mapToInt(leaf -> levelOf(TypeFormats.caseSubject(type, leaf), ledger)).min().orElse(0);
    for (Class<?> leaf : cases) {
      int level = levelOf(TypeFormats.caseSubject(type, leaf), ledger);
      if (level > first && !since(leaf).equals(Optional.of(level))) {
        ledger.forbidden(TypeFormats.caseSubject(type, leaf),
            "Nodes of level %d cannot decode this case. It must be a new record with @Since(%d).".formatted(first, level));
      }
    }
  }

  private static Optional<Integer> since(Class<?> type) {
    return Optional.ofNullable(type.getAnnotation(Since.class)).map(Since::value);
  }

  private static int levelOf(String subject, Ledger ledger) {
    return ledger.find(subject).map(Line::level).orElse(Levels.OPEN);
  }

  private static String advice(Line line) {
    return switch (line.subject().substring(0, line.subject().indexOf(' '))) {
      case "record", "codec" -> "A released record never changes, because its components are stored by position. "
          + NEW_CASE + " " + MORE_STATE;
      case "case" -> "The name of a released case is stored, so keep the case and its name. " + NEW_CASE;
      case "constant" -> "Keep the name and the position of a released constant. Add a new constant at the end.";
      case "kryo", "serializer" -> "A released id keeps its class and its bytes. Give a new actor message a new class and a "
          + "new id. To delete a message that is never stored, add the line '%d retired NAME'.".formatted(Levels.OPEN);
      case "section", "snapshot" -> "Released tags and snapshots never change. " + MORE_STATE;
      case "replay" -> "Old logs are replayed, so an old command must keep its effect. Make another effect, even a fix, "
          + "depend on the group's level. " + MORE_STATE;
      case "id" -> "Clients keep these ids across upgrades. Keep reading and writing this form, and give a new form a new "
          + "first byte.";
      case "text" -> "Programs of other releases look for these very words, so keep them.";
      case "chunk" -> "Chunks stay on the disks, and nodes of two versions must want them in the same places. Give a new form "
          + "a new version in ChunkHeader.";
      case "shuffle" -> "During an upgrade, tasks of two versions work on one job. Keep this form, and give a new one "
          + "a new version in SegmentProtocol.MAGIC.";
      default -> throw new AssertionError("formats.txt has a line of an unknown kind: " + line.subject());
    };
  }
}
