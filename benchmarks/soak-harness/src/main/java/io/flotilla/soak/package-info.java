/**
 * The program behind {@code benchmarks/soak}. Start with {@link io.flotilla.soak.Soak}, which has the phases of a run.
 *
 * <p>{@code host} builds the hosts and runs their nodes, {@code fault} plans and plays the faults, {@code load} has the clients,
 * {@code check} has the rules that they must observe, and {@code report} writes the page.
 *
 * <p>The script starts this program in its own namespaces of processes, mounts and network. The kernel removes everything in them when the
 * program ends. So no code here undoes a mount or a link for the sake of cleaning up.
 *
 * <p>{@code benchmarks/soak 3 SEED --mutant FILE} fails with these mutants. The first is in {@code benchmarks/soak-harness/mutants},
 * and the others are the simulation's.
 *
 * <ul>
 * <li>{@code journal-not-synced}, seed 1: after the power cut of all hosts, acknowledged writes are gone.
 * <li>{@code files-confirm-before-sync}, seed 2: after that power cut, objects stay unreadable.
 * <li>{@code read-without-quorum}, seed 8: a leader that is cut off returns old values.
 * <li>{@code zk-ephemerals-outlive-session}, seed 1: the lock of a closed session never becomes free.
 * <li>{@code etcd-renewal-not-stored}, seed 1: a lease ends while its client trusts it, so the lock has two holders.
 * </ul>
 */
package io.flotilla.soak;
