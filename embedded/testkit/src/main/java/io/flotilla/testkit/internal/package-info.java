/**
 * Not API. {@link io.flotilla.testkit.internal.Replicas} runs the actors and their network. The tests of
 * {@code actors} build on it too. They compile these sources themselves, because a dependency would be a cycle.
 */
package io.flotilla.testkit.internal;
