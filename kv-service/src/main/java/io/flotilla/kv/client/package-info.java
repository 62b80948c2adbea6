/**
 * The client of the key-value store, for nodes and for other JVMs. Start at {@link io.flotilla.kv.client.KvClients}. {@code RoutedClient} numbers
 * and encodes the requests. A {@code RoutedCall} repeats a request until it has a reply. Its {@code Attempts} choose between one group and two-phase
 * commit, its {@code Route} follows a key that moves, and its {@code KeyWait} waits for keys that others use.
 * {@link io.flotilla.cluster.client.GroupClient} sends the attempts to the leaders.
 *
 * <p>The transactions of one client take turns in its {@code LocalQueue}. {@code RoutedContender} keeps one {@code KeyWait} for all runs of a
 * program's function. A node's {@code HotKeyForwarder} lets another node's {@code ForwardedBatches} coordinate the batches on hot keys.
 */
package io.flotilla.kv.client;
