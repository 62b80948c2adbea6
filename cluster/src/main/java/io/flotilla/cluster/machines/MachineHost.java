package io.flotilla.cluster.machines;

import java.util.function.IntConsumer;

/**
 * What a {@link SessionMachine} knows of its node, and reports to it. The callbacks must not block.
 *
 * @param codeVersion the highest version of the machine that this node's program knows
 * @param onThrow runs when a command has thrown an exception
 * @param onVersion gets each new version of the group
 */
record MachineHost(int codeVersion, Runnable onThrow, IntConsumer onVersion) {}
