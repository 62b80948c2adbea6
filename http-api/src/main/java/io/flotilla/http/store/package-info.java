/**
 * The routes of keys, leases, locks, watches, shards and moves. {@link io.flotilla.http.store.StoreRoutes} lists their classes;
 * start at {@code KvRoutes}. {@code StoreAccess} checks each key, and {@code StoreAnswers} maps the replies to status codes.
 */
package io.flotilla.http.store;
