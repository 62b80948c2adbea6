/** A healthy cluster serves as soon as it is ready, and logs no warning. Start at {@code QuietClusterTest}. */
package io.flotilla.scenarios.quiet;
