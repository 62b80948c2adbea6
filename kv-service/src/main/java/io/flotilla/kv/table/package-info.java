/**
 * The client of tables, which programs, the REST API and MapReduce use. Start at {@link io.flotilla.kv.table.Tables},
 * which manages definitions, and {@link io.flotilla.kv.table.Table}, which reads and changes rows. {@code Drop} and
 * {@code Sweep} are the two tasks that go through a whole table, and {@link io.flotilla.kv.table.TableSweeper} starts
 * the daily sweeps. {@link io.flotilla.kv.table.Catalog} keeps late requests from changing a newer table.
 * The model is in {@code kv.row}.
 */
package io.flotilla.kv.table;
