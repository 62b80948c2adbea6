package io.flotilla.cli.zookeeper;

import picocli.CommandLine.Command;

/** {@code flotilla zk}: lists its subcommands. */
@Command(name = "zk", description = "Moves data from ZooKeeper into the cluster, and back.",
    subcommands = {ZkImportCommand.class, ZkExportCommand.class, GiveUpCommand.class})
public final class ZkCommand {}
