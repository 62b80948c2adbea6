package io.flotilla.cli.backup;

import picocli.CommandLine.Command;

/** {@code flotilla backup}: lists its subcommands. */
@Command(name = "backup", description = "Creates, lists, verifies, prunes and restores backups.",
    subcommands = {CreateCommand.class, ListCommand.class, VerifyCommand.class, PruneCommand.class, RestoreCommand.class,
      SalvageCommand.class, KeyCommand.class})
public final class BackupCommand {}
