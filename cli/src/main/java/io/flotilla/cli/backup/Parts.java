package io.flotilla.cli.backup;

import io.flotilla.backup.BackupHeader;
import io.flotilla.files.FilePart;
import io.flotilla.text.Printable;
import io.flotilla.text.Quantities;
import java.io.PrintWriter;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** The names of a backup's parts, and what they are called for people. */
final class Parts {
  static final String TREE = "tree";
  static final String ETCD = "etcd";
  static final String FILES = FilePart.NAME;
  static final String REGISTERS = "registers";
  static final String S3_KEYS = "s3-keys";
  static final String HELP = "tree, etcd, files, registers, s3-keys or machine-NAME";

  private static final String MACHINE = "machine-";

  /** Reads the value of {@code --without}. */
  static final class Converter implements ITypeConverter<String> {
    @Override
    public String convert(String name) {
      if (!Set.of(TREE, ETCD, FILES, REGISTERS, S3_KEYS).contains(name) && !name.matches(MACHINE + "[a-z][a-z0-9-]*")) {
        throw new TypeConversionException("'%s': must be %s".formatted(Printable.line(name), HELP));
      }
      return name;
    }
  }

  private Parts() {}

  static boolean isMachine(String part) {
    return part.startsWith(MACHINE);
  }

  static String describe(String part) {
    return switch (part) {
      case TREE      -> "ZooKeeper's tree";
      case ETCD      -> "etcd's keys";
      case FILES     -> "the files";
      case REGISTERS -> "the registers";
      case S3_KEYS   -> "the S3 keys";
      default        -> isMachine(part) ? "the state machine " + part.substring(MACHINE.length()) : "the part " + part;
    };
  }

  /** Such as "the files and etcd's keys". */
  static String describe(List<String> parts) {
    return parts.stream().map(Parts::describe).collect(Collectors.joining(" and "));
  }

  static String describe(String part, long records) {
    return switch (part) {
      case REGISTERS -> Quantities.count(records, "register");
      case S3_KEYS   -> Quantities.count(records, "S3 key");
      default        -> describe(part);
    };
  }

  /** Each command that makes or reads a backup says this. */
  static void sayWhatIsLacking(BackupHeader header, PrintWriter err) {
    for (String part : header.lacks()) {
      err.println("The backup lacks %s.%s".formatted(describe(part), switch (part) {
        case FILES   -> " Only a repository can hold them: a folder, or s3://.";
        case S3_KEYS -> " 'backup create --with-secrets' saves them.";
        default      -> "";
      }));
    }
    err.flush();
  }
}
