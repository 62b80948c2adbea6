/**
 * The documents that configure buckets and versions. Each class reads one kind into the values of
 * {@link io.flotilla.files.rules}, and writes it back. An element that is not obeyed refuses the whole document.
 */
package io.flotilla.s3.documents;
