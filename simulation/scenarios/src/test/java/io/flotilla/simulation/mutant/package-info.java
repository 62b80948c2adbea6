/**
 * Proves that the laws detect mistakes. Each mutant is the product with one rule removed, and its scenario must detect it. Start with
 * {@link io.flotilla.simulation.mutant.Mutant}. Then read {@link io.flotilla.simulation.mutant.MutantHunt}.
 */
package io.flotilla.simulation.mutant;
