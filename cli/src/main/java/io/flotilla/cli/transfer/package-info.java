/**
 * {@code flotilla kv export} and {@code kv import}. Start with {@code ImportCommand}. {@code Formats} reads the input into a
 * {@code Spool}, and {@code Import} compares that with the cluster and then writes it, through {@code RemoteStore}.
 *
 * <p>{@code TableImport} and {@code TableExport} do the same for tables. {@code CsvLayout} chooses among the {@code CsvReading}s
 * of a file, and {@code CsvRows} then reads it into a {@code TableInput}. {@code MutationPlan} compares that with the cluster's
 * limits, and {@code RowWriter} writes it.
 *
 * <p>Rules: nothing is written before all input is checked. Memory does not grow with the input.
 */
package io.flotilla.cli.transfer;
