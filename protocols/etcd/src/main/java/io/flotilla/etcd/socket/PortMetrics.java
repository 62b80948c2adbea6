package io.flotilla.etcd.socket;

import java.util.concurrent.CompletionStage;

/** The metrics of the port, under etcd's names. The methods run on any thread, and must not block. */
public interface PortMetrics {
  void received(int messageBytes);

  void sent(int messageBytes);

  /** All series, in the text format of Prometheus. */
  CompletionStage<byte[]> scrape();
}
