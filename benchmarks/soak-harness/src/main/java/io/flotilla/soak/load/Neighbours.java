package io.flotilla.soak.load;

import io.flotilla.client.Flotilla;
import io.flotilla.soak.check.Rule;
import io.flotilla.soak.host.Credentials;
import io.flotilla.soak.host.Operator;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import javax.net.ssl.SSLException;

/** The greedy user, the quotas and the jobs. They need level 6, so they start after the upgrade. A recovery does not wait for them. */
public final class Neighbours implements AutoCloseable {
  private static final Pattern THROTTLED =
      Pattern.compile("(?m)^flotilla_admission_wait_seconds_count\\{.*user=\"" + Credentials.GREEDY_USER + "\"} [1-9]");

  private final Rule throttling = new Rule("The greedy user is throttled", "scrapes that show it");
  private final List<GreedyUser> greedyUsers = new ArrayList<>();
  private final List<Worker> workers = new ArrayList<>();
  private final Flotilla client;
  private final Rest rest;
  private final Quotas quotas;
  private final Jobs jobs;

  Neighbours(List<Route> singleNodes, Route anyNode) throws GeneralSecurityException, SSLException {
    for (Route route : singleNodes) {
      greedyUsers.add(new GreedyUser(route));
    }
    client = anyNode.thinClient();
    rest = new Rest(anyNode);
    quotas = new Quotas(anyNode, client, rest);
    jobs = new Jobs(anyNode, client, rest);
  }

  public void start(Operator operator) throws InterruptedException, TimeoutException {
    Quotas.set(operator);
    jobs.writeInput();
    greedyUsers.forEach(user -> workers.add(user.worker()));
    workers.add(quotas.worker());
    workers.add(jobs.worker());
    workers.forEach(Worker::start);
  }

  public void onScraped(String metrics) {
    if (THROTTLED.matcher(metrics).find()) {
      throttling.pass();
    }
  }

  List<Worker> workers() {
    return List.copyOf(workers);
  }

  List<Rule> rules() {
    return List.of(throttling, quotas.rule(), jobs.rule());
  }

  /** Waits for the last job, and throws unless the quotas' use is exact. All workers must have stopped. */
  void settle() throws InterruptedException, TimeoutException {
    jobs.finish();
    quotas.awaitExactUse();
  }

  @Override
  public void close() {
    greedyUsers.forEach(GreedyUser::close);
    client.close();
    rest.close();
  }
}
