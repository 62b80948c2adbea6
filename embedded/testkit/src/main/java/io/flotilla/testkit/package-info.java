/**
 * Raft groups in Pekko's {@code ActorTestKit}. Start at {@link io.flotilla.testkit.TestGroup}; the guide is
 * {@code docs/testkit.md}.
 */
package io.flotilla.testkit;
