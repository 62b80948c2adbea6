/**
 * ZooKeeper's wire format. The records come from ZooKeeper's own library, jute.
 *
 * <p>{@link io.flotilla.zookeeper.wire.RequestParser} turns the body of a frame into a {@link io.flotilla.zookeeper.wire.Request}.
 * {@link io.flotilla.zookeeper.wire.Frames} makes the frames that go to a client. Everything here is pure.
 */
package io.flotilla.zookeeper.wire;
