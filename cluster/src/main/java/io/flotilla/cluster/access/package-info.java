/**
 * The names that may use the REST API, with their permissions and tokens. The group {@code meta} stores them as an
 * {@link io.flotilla.cluster.access.AccessList}, and {@link io.flotilla.cluster.access.AccessClient} keeps a copy on each node. The module http-api
 * checks the requests, starting at {@code Api.handle}.
 */
package io.flotilla.cluster.access;
