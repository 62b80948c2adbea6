package io.flotilla.cli.backup;

import picocli.CommandLine.Command;

/** {@code flotilla backup}: lists its subcommands. */
@Command(name = "backup", description = "Creates, verifies and restores backups.",
    subcommands = {CreateCommand.class, VerifyCommand.class, RestoreCommand.class, SalvageCommand.class})
public final class BackupCommand {}
