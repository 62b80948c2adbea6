/**
 * The Java clients against real nodes. {@code BothClientsTest} is their common contract, written against {@code Store}. The
 * other tests concern only the thin client.
 */
package io.flotilla.scenarios.clients;
