/**
 * Finds the busiest clients and keys of the whole cluster. {@link io.flotilla.cluster.top.TopSurvey} sends a
 * {@link io.flotilla.cluster.top.Ranking} to each node, and adds up the rows that they return. It needs neither a leader nor
 * a disk. Rows go only to the node that an administrator has asked, so a witness sees no keys otherwise.
 */
package io.flotilla.cluster.top;
