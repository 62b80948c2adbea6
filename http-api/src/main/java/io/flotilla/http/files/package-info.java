/**
 * The file store in the REST API. It serves operators, backups and the console. Programs use the S3 port, in
 * {@code io.flotilla.s3}.
 *
 * <p>{@link io.flotilla.http.files.FileStatusRoutes} serves operators, with the documents of {@code StatusJson}.
 * {@link io.flotilla.http.files.BucketRoutes} lets the console browse. The store's calls block, so both run them through
 * their own {@code BlockingCalls}. No answer contains a record of the store, because some have the secret of a chunk port.
 */
package io.flotilla.http.files;
