/**
 * {@code flotilla files}: a small S3 client, and the operator's view of the file store. {@code FilesCommand} lists the commands.
 *
 * <p>{@code CpCommand} fills a {@code CopyBatch} with work for {@code Uploader} and {@code Downloader}. They use the S3 calls of
 * {@code StoreCalls}, which {@code S3Transport} signs, sends and repeats at other nodes. {@code StatusCommand} and
 * {@code CheckCommand} use the REST API instead. {@code ExtendedCalls} has append, rename and snapshot,
 * {@code UploadCalls} the multipart uploads, and {@code VersionCalls} the versions. {@code S3Storage} keeps backups in any store.
 *
 * <p>Rules: each body fits into memory, so every request can be repeated. A file or object appears whole or not at all. Only
 * {@code TargetFolder} turns a key into a path.
 */
package io.flotilla.cli.files;
