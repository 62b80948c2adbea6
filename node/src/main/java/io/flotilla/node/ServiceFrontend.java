package io.flotilla.node;

import com.typesafe.config.Config;
import io.flotilla.cluster.node.NodeContext;
import io.flotilla.cluster.node.Service;
import io.flotilla.http.HttpContext;
import io.flotilla.http.Route;
import io.flotilla.metrics.GaugeRefresh;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;

/**
 * The frontend of a {@link Service}: its settings, ports, routes and metrics. {@link NodeSettings} lists the constructors.
 * A constructor reads and checks the settings, and opens nothing. So a wrong value stops the node before it starts.
 */
public interface ServiceFrontend {
  /** Reads the settings. It throws an {@link IllegalArgumentException} with the key, its value and the rule. */
  @FunctionalInterface
  interface Factory {
    ServiceFrontend read(Config config);
  }

  /**
   * What {@link #start} has started.
   *
   * @param services the service, followed by anything else that must be stopped with the node, such as a port
   */
  record Started(List<Service> services, List<Route> routes, GaugeRefresh gauges) {
    public Started(List<Service> services, List<Route> routes) {
      this(services, routes, GaugeRefresh.NONE);
    }
  }

  /** The ports on which the service will listen. None while it is off. */
  default List<Port> ports() {
    return List.of();
  }

  /** Starts the service. A node that restarts after a failure of its disk calls this again, after the service has stopped. */
  Started start(NodeContext node, HttpContext http, MeterRegistry metrics);
}
