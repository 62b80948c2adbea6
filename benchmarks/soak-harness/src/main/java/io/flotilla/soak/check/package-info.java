/** The rules that the cluster must observe. Each class takes observations, and gives a {@link io.flotilla.soak.check.Finding}. None does I/O. */
package io.flotilla.soak.check;
