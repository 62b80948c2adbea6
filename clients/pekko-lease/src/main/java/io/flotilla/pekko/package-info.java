/**
 * The lease of Pekko Coordination, as a lock in Flotilla. Start with {@link io.flotilla.pekko.FlotillaLease}, which orders
 * the calls of one owner. {@code Tenure} is one period in which that owner has the lock, and {@code Clients} has the clients of an actor system.
 * Nothing here blocks, except the reading of files on Pekko's dispatcher for blocking I/O or on a thread of the client.
 */
package io.flotilla.pekko;
