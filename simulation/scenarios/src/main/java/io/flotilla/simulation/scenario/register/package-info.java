/**
 * Registers on whole simulated nodes. {@code RegisterStory} records each call for the linearizability checker, and can hold
 * back the questions to an acceptor. {@code PaxosScenarios} uses that to play the race that each rule exists for.
 * {@code RegisterScenarios} plays what operators see, and {@code RegisterSwarm} mixes all faults at random.
 */
package io.flotilla.simulation.scenario.register;
