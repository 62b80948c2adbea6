/**
 * How a node or a client gets the changes of keys and locks. Start at {@link io.flotilla.kv.watch.Watches}. A watcher pulls: it asks for the events
 * after its id, and asks again when it has used them. So a slow watcher needs no buffer, and it can continue at any node.
 * {@link io.flotilla.kv.watch.WatchHub} bundles these requests, and {@code store.ChangesReader} answers them on the leaders.
 *
 * <p>The path of an event: {@code Records.publish}, {@code History}, {@code StateMachineActor.answerParked}, {@code ChangesReader},
 * {@code WatchHub.onReplied}, and then {@code coordination.Watch} or {@code EventStream} in the module http-api.
 */
package io.flotilla.kv.watch;
