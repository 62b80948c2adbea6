/**
 * What has happened in the cluster lately, for the console. Start at {@link io.flotilla.cluster.history.History}.
 * Nothing here is stored on disk, and no decision depends on it.
 */
package io.flotilla.cluster.history;
