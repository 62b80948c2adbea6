/**
 * Finds slow requests and greedy clients. Each port reports a {@link io.flotilla.traffic.ServedRequest} to its node's
 * {@link io.flotilla.traffic.RequestMonitor}. That passes all of them to {@code RecentUsage}, and the slow ones to
 * {@code SlowRequestLog}. A port also reports each {@link io.flotilla.traffic.Refusal}, which goes to {@code RefusalLog}.
 * No number of keys or clients makes the memory grow.
 */
package io.flotilla.traffic;
