/** Records a run for the console's theatre, with faults that the user has added. Start at {@link io.flotilla.simulation.theatre.Recording}. */
package io.flotilla.simulation.theatre;
