/**
 * The client of tables, which programs, the REST API and MapReduce use. Start at {@link io.flotilla.kv.table.Tables},
 * which manages definitions, and {@link io.flotilla.kv.table.Table}, which reads and changes rows. {@code Drop} and
 * {@code Sweep} are the two tasks that go through a whole table, and {@link io.flotilla.kv.table.TableSweeper} starts
 * the daily sweeps. {@link io.flotilla.kv.table.Catalog} keeps late requests from changing a newer table.
 * The model is in {@code kv.row}.
 *
 * <p>{@code TableRoutes} and {@code TableParser} parse a REST request. {@code Table} and {@code Definitions} add the families'
 * rules and the time of day, so replicas need neither a definition nor a clock. In the row's group, {@code RowRun} applies
 * a {@code MutateRow}, after any transactions that have locked a key of the row. {@code RowReader} answers a
 * {@code ReadRows} with one page.
 *
 * <p>{@code Catalog}, {@code Creation} and {@code Drop} change definitions. Each page of a drop deletes only keys that were
 * written before the drop last read the table's definition.
 *
 * <p>The simulation's {@code TB} scenarios compare tables with a plain map of maps, and count increments through moves and
 * failures. {@code LC1} stalls a drop and a change before each of their steps.
 */
package io.flotilla.kv.table;
