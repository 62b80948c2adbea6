/**
 * The laws and scenarios of ZooKeeper's protocol. The gateways and the tree are the real ones, and only the sockets are simulated.
 *
 * <p>Begin with {@code ModelTree}, which says what each request must answer. {@code TreeLaws} follows the log with it, and
 * {@code SessionLaws} and {@code WatchLaw} check sessions and events. {@code SimulatedClient} behaves like ZooKeeper's Java client.
 * {@code ZooKeeperStory} puts them together. The model and the client use none of the product's code.
 */
package io.flotilla.simulation.scenario.zookeeper;
