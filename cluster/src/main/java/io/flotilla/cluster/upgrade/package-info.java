/**
 * Raises the level of a cluster once all of its nodes run a new version. Start at
 * {@link io.flotilla.cluster.upgrade.Upgrades}, which has the steps. The {@link io.flotilla.cluster.upgrade.Upgrader} of each
 * node answers its questions, and raises new groups. {@link io.flotilla.cluster.upgrade.AutomaticRaise} brings a cluster to the floor, and
 * {@link io.flotilla.cluster.upgrade.LevelGuard} holds requests until then.
 *
 * <p>Rules: all data folders are raised before {@code meta}, and {@code meta} before any other group. So data of a level
 * never reaches a program that cannot read it. Each step may be repeated.
 */
package io.flotilla.cluster.upgrade;
