/**
 * One test of fairness for the four ports of clients. {@code FairnessTest} has the crowds and the ordinary client, and each
 * {@code Protocol} says how they speak to one port.
 */
package io.flotilla.scenarios.fairness;
