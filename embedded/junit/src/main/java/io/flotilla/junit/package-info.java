/**
 * A cluster for JUnit 5 tests. Start at {@link io.flotilla.junit.FlotillaTest}; the guide is {@code docs/embedding.md}.
 *
 * <p>Rule: this package runs on Java 17. Only {@code EmbeddedNodes} may use classes that need Java 25.
 */
package io.flotilla.junit;
