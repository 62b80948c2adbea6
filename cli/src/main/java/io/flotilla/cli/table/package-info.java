/** The commands for tables. {@code TablesCommand} manages their definitions, and {@code TableCommand} their rows. */
package io.flotilla.cli.table;
