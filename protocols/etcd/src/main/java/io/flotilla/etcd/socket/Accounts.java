package io.flotilla.etcd.socket;

import io.flotilla.port.budget.Account;
import io.flotilla.port.budget.User;
import java.util.List;

/**
 * One connection in the budgets of the port. It counts for the latest user that it has proved, because a proxy may serve several.
 *
 * @param calls counts calls, and not bytes
 * @param paused for what a client may still send after the port has stopped reading its call
 * @param probes for the answers to probes and scrapes, which calls must not keep out
 */
record Accounts(Account calls, Account requests, Account paused, Account answers, Account probes) {
  void logIn(User user) {
    List.of(calls, requests, paused, answers, probes).forEach(account -> account.logIn(user));
  }
}
