/**
 * The names that may use the REST API, with their permissions and tokens. The group {@code meta} stores them as an
 * {@link io.flotilla.cluster.access.AccessList}, and {@link io.flotilla.cluster.access.AccessClient} keeps a copy on each node. The module http-api
 * checks the requests, starting at {@code Api.handle}.
 *
 * <p>An S3 key is a token whose secret the cluster must know. {@link io.flotilla.cluster.access.S3KeyClient} stores the secrets in a
 * section of their own, so that neither a listing nor a backup of the access list can show them.
 */
package io.flotilla.cluster.access;
