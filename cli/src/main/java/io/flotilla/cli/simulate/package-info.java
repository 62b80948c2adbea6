/**
 * {@code flotilla simulate}, which needs no nodes: {@code SimulationRuns} plays scenarios in this process.
 */
package io.flotilla.cli.simulate;
