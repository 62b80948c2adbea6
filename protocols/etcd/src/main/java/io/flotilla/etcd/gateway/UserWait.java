package io.flotilla.etcd.gateway;

import io.flotilla.etcd.wire.ClusterMessages.AuthenticateRequest;
import io.flotilla.etcd.wire.EtcdException;
import io.flotilla.etcd.wire.Method;
import io.flotilla.etcd.wire.Request;
import io.flotilla.traffic.Tenant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Holds calls back until the node has read the users that they need, for at most the request timeout. Otherwise a
 * client would get an error for a write that needs only a moment more. The gateway's actor uses it.
 */
final class UserWait {
  /** These need no user, and must also answer while the cluster has no majority. */
  private static final Set<Method> PUBLIC = Set.of(Method.HEALTH_CHECK, Method.HEALTH_WATCH, Method.MEMBER_LIST, Method.AUTH_STATUS);

  private final GatewayContext context;
  /** The steps of each call, in their order. The port's limits of calls and of memory bound them. */
  private final Map<Call, List<Runnable>> waiting = new LinkedHashMap<>();

  UserWait(GatewayContext context) {
    this.context = context;
  }

  /** Runs a step of the call, at once unless the call waits. */
  void run(Call call, Runnable step) {
    if (mustWait(call) || waiting.containsKey(call)) {
      waiting.computeIfAbsent(call, _ -> new ArrayList<>()).add(step);
    } else {
      step.run();
    }
  }

  /** The same for the step of a request. A login with the local token must not wait, because the cluster may have no majority. */
  void run(Call call, Request request, Runnable step) {
    if (request instanceof AuthenticateRequest login) {
      call.password = Optional.of(login.password());
    }
    run(call, step);
  }

  /** Continues the calls whose wait is over. */
  void resume() {
    for (Call call : List.copyOf(waiting.keySet())) {
      if (!mustWait(call)) {
        identify(call);
        waiting.remove(call).forEach(Runnable::run);
      }
    }
  }

  /** Otherwise a stream would count as a stranger's for its whole life, and get no fair part of the watchers. */
  private void identify(Call call) {
    try {
      call.tenant = Tenant.of(context.access.nameOf(call.metadata), call.metadata.address());
      call.sink.onIdentified();
    } catch (EtcdException _) {
      // Its first step refuses the call, unless that is a login.
    }
  }

  private boolean mustWait(Call call) {
    if (PUBLIC.contains(call.method) || !context.access.lacksUsersFor(call) || call.isEnded() || context.isStopping()) {
      return false;
    }
    Duration waited = Duration.ofNanos(context.self.nanos() - call.beganNanos);
    boolean clientWaits = call.metadata.timeout().map(timeout -> waited.compareTo(timeout) < 0).orElse(true);
    return clientWaits && waited.compareTo(context.settings.requestTimeout()) < 0;
  }
}
