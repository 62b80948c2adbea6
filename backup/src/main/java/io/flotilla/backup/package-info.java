/**
 * The file of a backup: gzipped JSON Lines with a header, the names and tokens, any znodes, the keys in order, and a
 * last line with a count and a SHA-256. Start with {@code BackupWriter} and {@code BackupReader}. {@code KeyLines},
 * {@code ZnodeLines} and {@code AccessLines} have the kinds of lines, and {@code SealedGzip} the compression.
 * {@code Content}, {@code Lines} and {@code Fields} also read imports.
 *
 * <p>Rules: only one line is in memory at a time, apart from the names and tokens. An unknown line or field is refused,
 * because skipping it would lose data. A released format stays readable.
 */
package io.flotilla.backup;
