/**
 * Records a run for the console's theatre, with faults that the user has added. Start at
 * {@link io.flotilla.simulation.theatre.Recording}. {@code Messages}, {@code Payloads} and {@code Sentences} describe
 * its records in plain English.
 */
package io.flotilla.simulation.theatre;
