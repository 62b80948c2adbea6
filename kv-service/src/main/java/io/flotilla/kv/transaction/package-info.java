/**
 * Transactions over several groups; {@code docs/transactions.md} explains the protocol under "How it works", and
 * {@code docs/request-paths.md} follows a batch through the code. {@link io.flotilla.kv.transaction.Share} divides a batch among its groups.
 * {@link io.flotilla.kv.transaction.Coordinator} collects their votes, and {@code Decision} turns the votes into the reply.
 * {@link io.flotilla.kv.transaction.Resolver} finishes what a dead coordinator has left. Both talk to the groups through {@code VoteClient}, and
 * neither stores anything. The groups' side is {@code store.Votes}, and {@code client.RoutedCall} repeats an attempt after a conflict.
 *
 * <p>{@link io.flotilla.kv.transaction.Transactions} runs a program's function as a transaction. It turns the function's reads into the checks of a
 * batch. A {@link io.flotilla.kv.Contender} sends them, and waits for the keys.
 */
package io.flotilla.kv.transaction;
