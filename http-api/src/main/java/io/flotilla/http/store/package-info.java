/**
 * The routes of keys, leases, locks, watches, shards and moves. {@link io.flotilla.http.store.StoreRoutes} lists their classes;
 * start at {@code KvRoutes}. {@code StoreAccess} checks each key, and {@code StoreAnswers} maps the replies to status codes.
 * A pipeline passes through {@code PipelineRoutes}, {@code PipelineParser} and {@code PipelineRun}.
 */
package io.flotilla.http.store;
