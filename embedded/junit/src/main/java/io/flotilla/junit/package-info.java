/**
 * A cluster for JUnit 5 tests. Start at {@link io.flotilla.junit.FlotillaTest}; the guide is {@code docs/embedding.md}.
 */
package io.flotilla.junit;
