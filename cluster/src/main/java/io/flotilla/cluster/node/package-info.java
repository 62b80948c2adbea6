/**
 * The wiring of a node, and the seam for its services. Real and simulated nodes run the same code here, so it knows no
 * HTTP.
 *
 * <p>Start at {@link io.flotilla.cluster.node.NodeCore}. It runs on a {@link io.flotilla.cluster.node.Platform}, which is
 * a process or a simulated machine. Each {@link io.flotilla.cluster.node.Service} gets a
 * {@link io.flotilla.cluster.node.NodeContext}, and brings its state machines. docs/add-a-service.md shows how to add one.
 *
 * <p>The context has a method for each facility of the node, such as its duties, throttles and questions to other nodes.
 * {@link io.flotilla.cluster.node.NodeHealth} only judges the node's health.
 */
package io.flotilla.cluster.node;
