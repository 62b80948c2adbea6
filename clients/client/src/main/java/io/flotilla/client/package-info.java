/**
 * The thin client. It talks to the REST API, with tokens and TLS, and has no dependency.
 *
 * <p>Start with {@link io.flotilla.client.Flotilla}. An {@link io.flotilla.client.Operation}, a
 * {@link io.flotilla.client.Batch} or a {@link io.flotilla.client.Scan} describes a request with options. A
 * {@link io.flotilla.client.Lease}, a {@link io.flotilla.client.Lock} and a {@link io.flotilla.client.Watch} work in the
 * background until they are closed. A {@link io.flotilla.client.Table} has rows with columns and versions.
 *
 * <p>Results are classes and not records, so that later versions can add to them. No argument may be null.
 */
package io.flotilla.client;
