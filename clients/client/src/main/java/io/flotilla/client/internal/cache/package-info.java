/**
 * The rules of the near-cache. This is not API. The package has no thread, clock or network of its own, so the
 * simulation runs these very classes. Start at {@link io.flotilla.client.internal.cache.HeldCache}.
 */
package io.flotilla.client.internal.cache;
