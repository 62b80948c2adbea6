/** The short form of {@code benchmarks/soak}. */
package io.flotilla.scenarios.soak;
