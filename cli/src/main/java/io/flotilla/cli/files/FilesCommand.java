package io.flotilla.cli.files;

import picocli.CommandLine.Command;

/** {@code flotilla files}: lists its subcommands. */
@Command(name = "files", description = "Lists, copies and deletes the objects of the file store.")
public final class FilesCommand {}
