package io.flotilla.kv.table;

import io.flotilla.kv.row.Family;
import java.util.SortedMap;

/** The definition of a table. A table that {@code isDropping} refuses reads and writes. */
public record TableInfo(String name, SortedMap<String, Family> families, boolean isDropping) {}
