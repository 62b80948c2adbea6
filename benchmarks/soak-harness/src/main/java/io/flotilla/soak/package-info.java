/**
 * The program behind {@code benchmarks/soak}. Start with {@link io.flotilla.soak.Soak}, which has the phases of a run.
 *
 * <p>{@code host} builds the hosts and runs their nodes, {@code fault} plans and plays the faults, {@code load} has the clients,
 * {@code check} has the rules that they must observe, and {@code report} writes the page.
 *
 * <p>The script starts this program in its own namespaces of processes, mounts and network. The kernel removes everything in them when the
 * program ends. So no code here undoes a mount or a link for the sake of cleaning up.
 */
package io.flotilla.soak;
