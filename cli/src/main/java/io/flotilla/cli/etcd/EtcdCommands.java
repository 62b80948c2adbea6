package io.flotilla.cli.etcd;

import picocli.CommandLine.Command;

/** {@code flotilla etcd}: lists its subcommands. */
@Command(name = "etcd", description = "Moves etcd's data into the cluster's service for etcd's clients.",
    subcommands = {EtcdImportCommand.class, EtcdGiveUpCommand.class})
public final class EtcdCommands {}
