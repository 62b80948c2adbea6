/**
 * The work of {@code flotilla simulate}. Start at {@link io.flotilla.cli.simulator.ScenarioSimulator}. {@code SimulationRuns} plays
 * scenarios in this process, {@code RunReport} prints their results, and {@code TheatreServer} shows single runs in a browser.
 */
package io.flotilla.cli.simulator;
