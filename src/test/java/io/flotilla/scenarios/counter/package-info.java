/**
 * The smallest complete service: a replicated counter with a group, a port, routes, a metric and a part of backups.
 * docs/add-a-service.md walks through it. {@code CounterServiceTest} runs it on real and on simulated nodes.
 */
package io.flotilla.scenarios.counter;
