/**
 * One test of fairness for the four ports of clients. {@code FairnessTest} has the crowds and the ordinary client, and each
 * {@code Protocol} says how they speak to one port. {@code SlowRequestsTest} checks the log with the same clients.
 */
package io.flotilla.scenarios.fairness;
