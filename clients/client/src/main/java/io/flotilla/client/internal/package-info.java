/**
 * How the client talks to the nodes. These classes are not API, and may change in any version.
 *
 * <p>Start with {@link io.flotilla.client.internal.Transport}. It makes a {@code Call} of each {@code Request}. The call
 * waits in the {@code CallQueue}, takes a stamp from {@code Sessions}, and tries the {@code Endpoints} in turn.
 * {@code AttemptFailure} says what each failure proves. An {@code Endpoint} sends an {@code Attempt} in its own
 * {@code Exchange}, or as a line of a {@code Pipeline}. A {@code Connection} writes the exchange, and reads its answer with a
 * {@code ResponseReader}.
 *
 * <p>No future is completed while a lock is held, because completing it runs the next steps of its call. Those never
 * block: users get other futures, which {@code Callbacks} completes.
 */
package io.flotilla.client.internal;
