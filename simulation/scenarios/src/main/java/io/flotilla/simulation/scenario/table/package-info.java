/**
 * Scenarios of tables. {@code RandomUse} compares a table with {@code ModelTable}, a plain map of maps. {@code Counters}
 * checks concurrent mutations.
 */
package io.flotilla.simulation.scenario.table;
