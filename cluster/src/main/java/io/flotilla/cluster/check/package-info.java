/**
 * The consistency check, which compares the replicas of a group (decision 0120). Start with
 * {@link io.flotilla.cluster.check.ConsistencyChecks}, and continue with {@code GroupCheck}. {@code HashSurvey} and
 * {@code Comparison} have the rules, and are pure. {@code CheckSchedule} and {@code Suspicions} begin checks by themselves.
 */
package io.flotilla.cluster.check;
