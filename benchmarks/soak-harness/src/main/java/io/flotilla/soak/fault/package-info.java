/**
 * What goes wrong, and when. The {@link io.flotilla.soak.fault.Schedule} derives all {@link io.flotilla.soak.fault.Round}s from the seed.
 * No fault destroys a disk, so no acknowledged write may ever be lost.
 */
package io.flotilla.soak.fault;
