package io.flotilla.cli.files;

import picocli.CommandLine.Command;

/** {@code flotilla files}: lists its subcommands. */
@Command(name = "files", description = "Lists, copies, deletes, restores and checks the objects of the file store.",
    subcommands = {LsCommand.class, CpCommand.class, MvCommand.class, AppendCommand.class, SnapshotCommand.class,
        RmCommand.class, RestoreCommand.class, MbCommand.class, VersioningCommand.class, RbCommand.class,
        StatusCommand.class, CheckCommand.class})
public final class FilesCommand {}
