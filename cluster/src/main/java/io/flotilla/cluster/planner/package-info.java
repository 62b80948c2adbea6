/**
 * The actors around the pure package {@code placement}. Start at {@link io.flotilla.cluster.planner.Planner}, which is active on the node that leads
 * {@code meta}. It asks the {@code Reporter} of each node, and keeps the answers in its {@code Observations}. Other nodes see its plan through a
 * {@code PlannerClient}.
 */
package io.flotilla.cluster.planner;
