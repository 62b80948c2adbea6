package io.flotilla.cli.transfer;

/** The forms of a table in a file. */
public enum TableFormat { CSV, JSONL }
