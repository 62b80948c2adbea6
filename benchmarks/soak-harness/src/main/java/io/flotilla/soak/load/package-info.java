/**
 * The clients. {@link io.flotilla.soak.load.Load} starts them all. Each service has four: one for each permanent node, and one that knows all
 * three nodes and fails over. The same keys are overwritten again and again, so the data set has a fixed size.
 */
package io.flotilla.soak.load;
