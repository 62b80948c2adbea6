/** The Java API of registers, {@code Registers}. Their protocol is in the package {@code cluster.register}. */
package io.flotilla.kv.register;
