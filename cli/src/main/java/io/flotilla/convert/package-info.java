/**
 * Converts the data folders of a stopped cluster from format 1. Only {@code flotilla upgrade} loads this package. Start
 * with {@link io.flotilla.convert.Conversion}: it reads the old folders with {@code format1}, writes new ones with
 * {@code image}, and exchanges them with {@code FolderSwap}.
 *
 * <p>Rules: no file of an old folder is changed. After a crash at any point, the next conversion finishes the work or
 * undoes it.
 */
package io.flotilla.convert;
