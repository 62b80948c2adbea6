package io.flotilla.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches when the certificate of a port, or one of its authorities, expires. Other nodes refuse it from then on. Thread-safe. */
public final class CertificateExpiry {
  private static final Logger LOG = LoggerFactory.getLogger(CertificateExpiry.class);
  /** A short-lived certificate is normally renewed after two thirds of its life, so it gets its warning only in the last quarter. */
  private static final Duration NOTICE = Duration.ofDays(30);
  private static final int LAST_PART = 4;
  private static final Duration REPEAT = Duration.ofHours(1);

  /** What is wrong with a certificate. If it {@code isInvalid}, the other side refuses it now. */
  record Trouble(boolean isInvalid, String text) {}

  private final String setting;
  private final TlsFiles files;
  private Optional<Trouble> logged = Optional.empty();
  private Instant loggedAt = Instant.EPOCH;

  /** {@code setting} names the files in the log. */
  public CertificateExpiry(String setting, TlsSettings settings) {
    this.setting = setting;
    this.files = new TlsFiles(settings);
  }

  /** When the first certificate of the chain expires. */
  public Instant expiry() {
    return files.chain().stream().map(certificate -> certificate.getNotAfter().toInstant()).min(Comparator.naturalOrder()).orElse(Instant.MAX);
  }

  /** Logs a new trouble at once, and a lasting one once an hour. Reads files, so it may block. */
  public synchronized void look(Instant now) {
    Optional<Trouble> trouble = files.chain().stream().flatMap(certificate -> troubleOf(certificate, now).stream())
        .max(Comparator.comparing(Trouble::isInvalid));
    if (trouble.isPresent() && (!trouble.equals(logged) || now.isAfter(loggedAt.plus(REPEAT)))) {
      loggedAt = now;
      if (trouble.get().isInvalid) {
        LOG.error("{}: {}, so new connections fail", setting, trouble.get().text);
      } else {
        LOG.warn("{}: {}; renew it before then", setting, trouble.get().text);
      }
    }
    logged = trouble;
  }

  static Optional<Trouble> troubleOf(X509Certificate certificate, Instant now) {
    Instant first = certificate.getNotBefore().toInstant();
    Instant last = certificate.getNotAfter().toInstant();
    String subject = "the certificate of " + certificate.getSubjectX500Principal();
    if (now.isAfter(last)) {
      return Optional.of(new Trouble(true, "%s has expired at %s".formatted(subject, last)));
    }
    if (now.isBefore(first)) {
      return Optional.of(new Trouble(true, "%s is not valid before %s; check the clocks".formatted(subject, first)));
    }
    Duration notice = Collections.min(List.of(NOTICE, Duration.between(first, last).dividedBy(LAST_PART)));
    return Optional.of(new Trouble(false, "%s expires at %s".formatted(subject, last))).filter(_ -> now.isAfter(last.minus(notice)));
  }
}
