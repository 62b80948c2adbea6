package io.flotilla.http.access;

import io.flotilla.etcd.gateway.Audit;

/** Gives etcd's port the audit log, and the same limit of wrong tokens as the REST API. Thread-safe. */
public final class EtcdAudit implements Audit {
  private final AuditLog log = new AuditLog();
  private final MinuteCounts failures = new MinuteCounts();

  @Override
  public void onRefused(Audit.Event event) {
    log.onRefused(event);
  }

  @Override
  public void onAdministered(Audit.Event event) {
    AuditLog.write(event);
  }

  @Override
  public boolean onWrongToken(String address) {
    return failures.add(address) > Credentials.MAX_FAILURES;
  }
}
