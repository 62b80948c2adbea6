package io.flotilla.node;

import io.flotilla.etcd.EtcdSettings;
import io.flotilla.tls.CertificateExpiry;
import io.flotilla.tls.Refusals;
import io.flotilla.tls.TlsSettings;
import io.flotilla.zookeeper.ZooKeeperSettings;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.DispatcherSelector;

/** Shows in the log and the metrics when the certificates of a node's ports expire, and how many others they refuse. */
final class Certificates {
  private static final Duration LOOK_INTERVAL = Duration.ofSeconds(10);

  private Certificates() {}

  static void watch(ActorSystem<?> system, NodeSettings settings, MeterRegistry metrics) {
    TlsSettings.ofRemoting(settings.config()).ifPresent(tls -> watch(system, "remoting", tls, metrics));
    settings.http().tls().ifPresent(tls -> watch(system, "http", tls, metrics));
    if (ZooKeeperSettings.isOn(settings.config())) {
      TlsSettings.ofServer(settings.config(), ZooKeeperSettings.TLS).ifPresent(tls -> watch(system, "zookeeper", tls, metrics));
    }
    if (EtcdSettings.isOn(settings.config())) {
      TlsSettings.ofServer(settings.config(), EtcdSettings.TLS).ifPresent(tls -> watch(system, "etcd", tls, metrics));
    }
  }

  private static void watch(ActorSystem<?> system, String port, TlsSettings tls, MeterRegistry metrics) {
    CertificateExpiry expiry = new CertificateExpiry(tls.block(), tls);
    Gauge.builder("flotilla.tls.certificate.expiry", () -> expiry.expiry().getEpochSecond()).baseUnit("seconds").tag("port", port)
        .description("when the port's certificate or one of its CAs expires, as Unix time in seconds").register(metrics);
    FunctionCounter.builder("flotilla.tls.certificates.refused", Refusals.countOf(tls.block()), Number::doubleValue)
        .tag("port", port).description("handshakes in which the other side's certificate was refused").register(metrics);
    system.scheduler().scheduleWithFixedDelay(Duration.ZERO, LOOK_INTERVAL, () -> expiry.look(Instant.now()),
        system.dispatchers().lookup(DispatcherSelector.blocking()));
  }
}
