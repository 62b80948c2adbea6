/**
 * Text as people save and see it. {@link io.flotilla.text.FileKind} recognises a file by its first bytes, and
 * {@link io.flotilla.text.TextFile} reads small files of any such kind. {@link io.flotilla.text.Printable} escapes
 * users' text for terminals and logs.
 */
package io.flotilla.text;
