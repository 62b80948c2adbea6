/** The lists of all scenarios and swarms. */
package io.flotilla.simulation.scenario.all;
