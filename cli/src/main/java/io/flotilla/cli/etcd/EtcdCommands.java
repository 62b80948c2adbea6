package io.flotilla.cli.etcd;

import picocli.CommandLine.Command;

/** {@code flotilla etcd}: lists its subcommands. */
@Command(name = "etcd", description = "Migrates data from etcd into the cluster's etcd service.",
    subcommands = {EtcdImportCommand.class, EtcdGiveUpCommand.class})
public final class EtcdCommands {}
