/**
 * The model of tables, which clients and the state machine share. {@link io.flotilla.kv.row.Mutation} and
 * {@link io.flotilla.kv.row.RowFilter} are what programs write. {@link io.flotilla.kv.row.TableKeys},
 * {@link io.flotilla.kv.row.StoredColumn} and {@link io.flotilla.kv.row.StoredTable} map a table to ordinary keys and
 * values. {@link io.flotilla.kv.row.TableRules} decides which versions are garbage. The client is in {@code kv.table}.
 *
 * <p>Constructors throw an {@link java.lang.IllegalArgumentException} for values beyond
 * {@link io.flotilla.kv.row.TableLimits}.
 */
package io.flotilla.kv.row;
