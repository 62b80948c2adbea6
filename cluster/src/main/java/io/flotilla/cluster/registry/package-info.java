/**
 * The registry: the desired nodes and groups, replicated by the group {@code meta}. Start at {@link io.flotilla.cluster.registry.Registry}. It is
 * immutable, and its {@code apply} contains all rules. Each {@link io.flotilla.cluster.registry.GroupEntry} has the desired members and the
 * members in force.
 *
 * <p>{@link io.flotilla.cluster.registry.MetaSection} lists the other state machines of that group, and
 * {@link io.flotilla.cluster.registry.SectionClient} sends to them.
 */
package io.flotilla.cluster.registry;
