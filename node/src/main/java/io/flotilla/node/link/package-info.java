/**
 * Links: direct connections between nodes, on the event loops, for the messages that each request causes.
 *
 * <p>Start with {@link io.flotilla.node.link.NodeLinks}, which finds and opens them. A connection is read by a
 * {@link io.flotilla.node.link.LinkReader}, and written by a {@link io.flotilla.node.link.NodeLink}, in
 * {@link io.flotilla.node.link.Frame}s. {@link io.flotilla.node.link.Inbox} delivers what arrives.
 *
 * <p>A link is only a faster way. Whenever it cannot take a message, the sender uses remoting:
 * {@link io.flotilla.node.link.LinkedActors} and {@link io.flotilla.node.link.LinkedNetwork} do that. A change of the
 * way may lose or reorder messages, which all their protocols tolerate.
 */
package io.flotilla.node.link;
