package io.flotilla.backup.contents;

import io.flotilla.backup.BackupHeader;
import io.flotilla.cluster.metering.QuotaPart;
import io.flotilla.cluster.registry.GroupKinds;
import io.flotilla.etcd.gateway.EtcdGroup;
import io.flotilla.files.FilePart;
import io.flotilla.files.node.NamespaceClient;
import io.flotilla.text.Quantities;
import io.flotilla.work.CommandContext;
import io.flotilla.work.CommandFailedException;
import io.flotilla.zookeeper.gateway.TreeClient;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The names of a backup's parts, and what they are called for people. */
public final class Parts {
  public static final String TREE = "tree";
  public static final String ETCD = "etcd";
  public static final String FILES = FilePart.NAME;
  public static final String REGISTERS = "registers";
  public static final String S3_KEYS = "s3-keys";
  public static final String QUOTAS = QuotaPart.NAME;
  public static final String HELP = "tree, etcd, files, registers, s3-keys, quotas, machine-NAME, or the part of your own service";

  private static final String MACHINE = "machine-";

  private Parts() {}

  private static boolean isMachine(String part) {
    return part.startsWith(MACHINE);
  }

  public static String ofMachine(String name) {
    return MACHINE + name;
  }

  /** The part that has a service's group, unless an application's service has named its part itself. */
  public static String ofGroup(String groupId) {
    return switch (groupId) {
      case TreeClient.GROUP -> TREE;
      case EtcdGroup.ID     -> ETCD;
      default               -> groupId.equals(NamespaceClient.GROUP) ? FILES : ofMachine(GroupKinds.of(groupId));
    };
  }

  /** Whether only the application's program has the part's code. */
  public static boolean isOfApplication(String part) {
    return !Set.of(TREE, ETCD, FILES, REGISTERS, S3_KEYS, QUOTAS).contains(part);
  }

  /** Refuses a name that is probably misspelt. {@code found} are the parts of the cluster or of the backup. */
  public static void requireKnown(Set<String> without, Collection<String> found) {
    for (String part : without) {
      if (isOfApplication(part) && !isMachine(part) && !found.contains(part)) {
        throw new CommandFailedException("--without '%s': must be %s".formatted(part, HELP));
      }
    }
  }

  public static String describe(String part) {
    return switch (part) {
      case TREE      -> "ZooKeeper's tree";
      case ETCD      -> "etcd's keys";
      case FILES     -> "the files";
      case REGISTERS -> "the registers";
      case S3_KEYS   -> "the S3 keys";
      case QUOTAS    -> "the quotas";
      default        -> isMachine(part) ? "the state machine " + part.substring(MACHINE.length()) : "the part " + part;
    };
  }

  /** Such as "the files and etcd's keys". */
  public static String describe(List<String> parts) {
    return parts.stream().map(Parts::describe).collect(Collectors.joining(" and "));
  }

  public static String describe(String part, long records) {
    return switch (part) {
      case REGISTERS -> Quantities.count(records, "register");
      case S3_KEYS   -> Quantities.count(records, "S3 key");
      case QUOTAS    -> Quantities.count(records, "quota");
      default        -> describe(part);
    };
  }

  /** Each command that makes or reads a backup says this. */
  public static void sayWhatIsLacking(BackupHeader header, CommandContext context) {
    for (String part : header.lacks()) {
      context.say("The backup lacks %s.%s".formatted(describe(part), switch (part) {
        case FILES   -> " Only a repository can hold them: a folder, or s3://.";
        case S3_KEYS -> " 'backup create --with-secrets' saves them.";
        default      -> "";
      }));
    }
  }
}
