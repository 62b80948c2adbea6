/**
 * The client of the key-value store, for nodes and for other JVMs. Start at {@link io.flotilla.kv.client.KvClients}. {@code RoutedClient} numbers
 * and encodes the requests. {@code RoutedCall} chooses their groups, and {@link io.flotilla.cluster.client.GroupClient} sends them to the leaders.
 */
package io.flotilla.kv.client;
