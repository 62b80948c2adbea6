/**
 * The one rule by which all ports divide their memory among clients. It reads no clock of its own and starts no thread,
 * so the gateways use it in the simulation too.
 *
 * <p>Start with {@link io.flotilla.port.budget.FairBudget}, which states the rule. A connection has an
 * {@link io.flotilla.port.budget.Account}, and each of its requests or answers has a
 * {@link io.flotilla.port.budget.Share}. A {@code Part} has the room and the queue of either the users or the strangers.
 * Code that may block uses a {@link io.flotilla.port.budget.BlockingShare}.
 *
 * <p>Rule: the budget's lock guards all these classes, and callbacks run only after it is released.
 */
package io.flotilla.port.budget;
