package io.flotilla.cli.transfer;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.backup.BadFileException;
import io.flotilla.backup.Fields;
import io.flotilla.backup.age.Encryption;
import io.flotilla.cli.common.AllowOpenOption;
import io.flotilla.cli.common.InputFile;
import io.flotilla.cli.common.ProgressDisplay;
import io.flotilla.cli.common.Retries;
import io.flotilla.kv.Key;
import io.flotilla.kv.KvLimits;
import io.flotilla.kv.row.Family;
import io.flotilla.kv.row.StoredTable;
import io.flotilla.kv.row.TableKeys;
import io.flotilla.kv.row.TableNames;
import io.flotilla.os.TemporaryFolder;
import io.flotilla.terminal.Interruption;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import tools.jackson.databind.node.ObjectNode;

/** Writes keys of a file into a cluster that may be in use, and reports the result. Each method returns the exit status. */
public record KeyImport(Retries nodes, AllowOpenOption allowOpen, boolean overwrites, boolean json, CommandLine command) {
  /** {@code name} is for messages. */
  public record Source(Path file, String name, Encryption encryption) {}

  /** With {@code isTable}, the key that equals the prefix is a table's definition. */
  record Choice(String prefix, Optional<String> toPrefix, boolean isTable, Selection.Losses accepted) {}

  public int ofPrefix(Source source, String prefix, Optional<String> toPrefix) throws IOException, InterruptedException {
    return run(source, Formats.Origin.FLOTILLA, new Choice(prefix, toPrefix, false, Selection.Losses.NONE));
  }

  public int ofTable(Source source, String table, String target) throws IOException, InterruptedException {
    return run(source, Formats.Origin.FLOTILLA,
        new Choice(prefixOf(table), Optional.of(prefixOf(target)), true, Selection.Losses.NONE));
  }

  private String prefixOf(String table) {
    try {
      return TableKeys.ofTable(TableNames.checkTable(table));
    } catch (IllegalArgumentException invalid) {
      throw new ParameterException(command, invalid.getMessage());
    }
  }

  int run(Source source, Formats.Origin origin, Choice choice) throws IOException, InterruptedException {
    try (Spool spool = new Spool(TemporaryFolder.usual())) {
      RowCount rows = new RowCount();
      Selection selection;
      Import work;
      try {
        selection = read(source, origin, choice, spool, rows);
        if (selection.isProtected()) {
          allowOpen.throwIfOpen(nodes);
        }
        work = new Import(spool, new RemoteStore(nodes), overwrites,
            choice.isTable ? OptionalLong.of(rows.rows()) : OptionalLong.empty(), err());
        work.check(new Room(nodes));
      } catch (IOException | CommandFailedException failure) {
        throw new CommandFailedException(reasonOf(failure, source) + "\nNothing was imported.", failure);
      }
      Supplier<String> progress = () -> choice.isTable ? shareOf(Math.max(0, work.doneRows() - 1), rows.rows(), "row")
          : shareOf(work.done(), spool.count(), "key");
      if (!Interruption.reaching(() -> write(work, progress, source))) {
        return 1;
      }
      if (choice.isTable) {
        command.getOut().println(json ? jsonOfTable(work, selection) : textOfTable(work, choice.toPrefix.orElseThrow()));
      } else {
        command.getOut().println(json ? jsonOf(work, selection) : textOf(work, selection));
      }
      return 0;
    }
  }

  /** A table's definition comes last, so that no client sees a new table without all its rows. */
  private Selection read(Source source, Formats.Origin origin, Choice choice, Spool spool, RowCount rows) throws IOException {
    Duplicates duplicates = new Duplicates(Runtime.getRuntime().maxMemory() / 4);
    List<Entry> definition = new ArrayList<>();
    Selection selection = new Selection(choice.prefix, choice.accepted, found -> {
      Entry entry = choice.toPrefix.isPresent() ? moved(found, choice.prefix, choice.toPrefix.get()) : found;
      duplicates.note(entry.key());
      if (choice.isTable && found.key().toString().equals(choice.prefix)) {
        definition.add(entry);
      } else {
        spool.add(entry);
        rows.add(entry);
      }
    });
    try (ProgressDisplay progress = ProgressDisplay.ofFile(err(), "reading", source.file)) {
      Formats.read(source.encryption.reading(progress.counting(InputFile.open(source.file))), origin, selection);
    }
    if (choice.isTable) {
      Entry active = definition.stream().filter(KeyImport::isActiveTable).findFirst()
          .orElseThrow(() -> new BadFileException("it has no table " + tableOf(choice.prefix)));
      spool.add(choice.toPrefix.equals(Optional.of(choice.prefix)) ? active : withoutMaxAge(active));
    }
    if (spool.count() == 0 && !choice.prefix.isEmpty()) {
      throw new BadFileException(whyNone(selection, choice.prefix));
    }
    duplicates.requireNone(spool);
    return selection;
  }

  private static String tableOf(String prefix) {
    return prefix.substring(TableKeys.ROOT.length(), prefix.length() - 1);
  }

  private static boolean isActiveTable(Entry definition) {
    return StoredTable.decode(definition.value()).filter(StoredTable.ActiveTable.class::isInstance).isPresent();
  }

  /** A copy is for rescuing old cells. The rule would hide and delete those that have become too old since the backup. */
  private Entry withoutMaxAge(Entry definition) {
    StoredTable.ActiveTable table = (StoredTable.ActiveTable) StoredTable.decode(definition.value()).orElseThrow();
    SortedMap<String, Family> families = new TreeMap<>(table.families());
    families.replaceAll((_, family) -> Family.keeping(family.versions()));
    if (!families.equals(table.families())) {
      err().println("The table %s has no maxAge, so that it keeps all restored cells. 'flotilla tables create' can set one."
          .formatted(tableOf(definition.key().toString())));
    }
    return new Entry(definition.place(), definition.key(),
        StoredTable.CODEC.encode(new StoredTable.ActiveTable(families, table.sweptMillis())));
  }

  private static Entry moved(Entry entry, String prefix, String toPrefix) throws BadFileException {
    byte[] key = (toPrefix + entry.key().toString().substring(prefix.length())).getBytes(StandardCharsets.UTF_8);
    if (key.length < KvLimits.MIN_KEY_BYTES || key.length > KvLimits.MAX_KEY_BYTES) {
      throw entry.refused("with --to-prefix, the key has %s bytes: must have %s to %s"
          .formatted(key.length, KvLimits.MIN_KEY_BYTES, KvLimits.MAX_KEY_BYTES));
    }
    return new Entry(entry.place(), new Key(key), entry.value(), entry.ttl());
  }

  private static String whyNone(Selection selection, String prefix) {
    if (selection.leased() > 0) {
      return "all selected keys have a lease, and --skip-leased skips those";
    }
    return selection.outside() == 0 ? "the input has no keys" : "the input has %s, but none with the prefix %s"
        .formatted(Quantities.count(selection.outside(), "key"), Fields.quoted(prefix));
  }

  /** Prints a failure itself, because after Ctrl-C the process ends as soon as this returns. */
  private boolean write(Import work, Supplier<String> progress, Source source) {
    try {
      work.write();
      return true;
    } catch (IOException | CommandFailedException failure) {
      err().println(Thread.currentThread().isInterrupted() ? "Interrupted." : reasonOf(failure, source));
      err().println("The import has stopped after at least %s. The same command continues it.".formatted(progress.get()));
      return false;
    }
  }

  private static String shareOf(long done, long all, String noun) {
    return String.format(Locale.ROOT, "%,d of %s", done, Quantities.count(all, noun));
  }

  private static String reasonOf(Exception failure, Source source) {
    return switch (failure) {
      case BadFileException bad -> source.name + ": " + bad.getMessage();
      case FileSystemException refused -> CommandFailedException.describe(refused);
      default -> failure.getMessage();
    };
  }

  private static ObjectNode jsonOf(Import work, Selection selection) {
    return JSON.createObjectNode().put("created", work.created()).put("replaced", work.replaced())
        .put("unchanged", work.unchanged()).put("outsidePrefix", selection.outside())
        .put("skippedLeases", selection.leased()).put("droppedFlags", selection.flagged());
  }

  private static ObjectNode jsonOfTable(Import work, Selection selection) {
    return jsonOf(work, selection).put("rows", work.doneRows()).put("writtenRows", work.changedRows());
  }

  private static String textOfTable(Import work, String prefix) {
    return String.format(Locale.ROOT, "Restored %s into the table %s: %,d written, %,d unchanged.",
        Quantities.count(work.doneRows(), "row"), tableOf(prefix), work.changedRows(), work.doneRows() - work.changedRows());
  }

  private static String textOf(Import work, Selection selection) {
    return String.format(Locale.ROOT, "Imported %s: %,d created, %,d replaced, %,d unchanged.",
        Quantities.count(work.done(), "key"), work.created(), work.replaced(), work.unchanged())
        + note("\nSkipped %s outside the prefix.", selection.outside())
        + note("\nSkipped %s with a lease.", selection.leased())
        + note("\nDropped the flags of %s.", selection.flagged());
  }

  private static String note(String format, long keys) {
    return keys == 0 ? "" : format.formatted(Quantities.count(keys, "key"));
  }

  private PrintWriter err() {
    return command.getErr();
  }
}
