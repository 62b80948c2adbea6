package io.flotilla.cli.zookeeper;

import picocli.CommandLine.Command;

/** {@code flotilla zk}: lists its subcommands. */
@Command(name = "zk", description = "Migrates data from ZooKeeper into the cluster.",
    subcommands = {ZkImportCommand.class, GiveUpCommand.class})
public final class ZkCommand {}
