/**
 * Scenarios of backups and restores. {@code Witnesses} has the law "One moment": it writes keys by which a backup shows
 * whether its state ever existed. {@code RestoreStory} has the law "Whole or nothing".
 */
package io.flotilla.simulation.scenario.backup;
