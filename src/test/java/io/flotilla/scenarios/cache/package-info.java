/** The near-cache with real nodes, and with a caching client in a JVM of its own. */
package io.flotilla.scenarios.cache;
