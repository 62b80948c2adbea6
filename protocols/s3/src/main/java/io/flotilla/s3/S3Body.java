package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Checksum;
import io.flotilla.files.stream.Draft;
import io.flotilla.s3.body.Payload;
import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.signature.SignatureChain;
import io.flotilla.s3.transport.Exchange;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.XmlElement;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.BiFunction;

/** Reads the body of a request, as the bytes of an object or as XML. */
record S3Body(Exchange exchange, S3Headers stated, String payloadHash, SignatureChain signatures, DocumentBudget.Share memory) {
  private static final long MAX_WRITE_BYTES = 5L << 30;
  private static final int MAX_XML_BYTES = 2 << 20;
  private static final int LARGE_BYTES = 1 << 20;

  static void checkWriteSize(long bytes) {
    if (bytes > MAX_WRITE_BYTES) {
      throw S3Error.ENTITY_TOO_LARGE.forValue("length", bytes, "at most 5 GiB for one PUT or part").with("MaxSizeAllowed", MAX_WRITE_BYTES);
    }
  }

  /**
   * Stores the bytes, and lets {@code naming} name them if all their hashes are right.
   *
   * @param checkTarget runs before a large body, so that the client does not send it in vain
   */
  <R> R store(ObjectStore store, Runnable checkTarget, BiFunction<Draft, Optional<Checksum>, R> naming) throws IOException {
    stated.requireAnnouncedChecksum();
    Payload payload = new Payload(exchange.body(), stated.withChecksumOfQuery(), payloadHash, signatures);
    checkWriteSize(payload.length());
    if (payload.length() > LARGE_BYTES) {
      checkTarget.run();
    }
    try (Draft draft = store.draft(payload.length())) {
      draft.readFrom(payload);
      payload.verifyMd5(draft.md5());
      return naming.apply(draft, payload.checksum());
    }
  }

  boolean isPresent() {
    return !exchange.headers().get("content-length", "0").equals("0") || exchange.headers().contains("transfer-encoding");
  }

  XmlElement xml(String rootName) throws IOException {
    stated.requireAnnouncedChecksum();
    return xml(rootName, stated.withChecksumOfQuery());
  }

  /** In this call, a checksum is that of the object, and not that of the body. */
  XmlElement xmlOfCompletion() throws IOException {
    HttpHeaders headers = exchange.headers().copy();
    Arrays.stream(ChecksumKind.values()).map(ChecksumKind::header).forEach(headers::remove);
    return xml("CompleteMultipartUpload", headers);
  }

  private XmlElement xml(String rootName, HttpHeaders headers) throws IOException {
    Payload payload = new Payload(exchange.body(), headers, payloadHash, signatures);
    if (payload.length() > MAX_XML_BYTES) {
      throw S3Error.MALFORMED_XML.forValue("length", payload.length(), "at most 2 MiB for XML");
    }
    byte[] document = memory.receive(payload, payload.length());
    payload.verifyMd5(ChecksumKind.MD5.newDigest().digest(document));
    return XmlElement.parse(document, rootName);
  }
}
