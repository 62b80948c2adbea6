package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Checksum;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.UploadTraits;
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

/** Reads the body of a request, as the bytes of an object or as a document. Only a signed request has one. */
record S3Body(Exchange exchange, S3Headers stated, String payloadHash, Optional<SignatureChain> signatures,
    Reservations memory) {
  static final long MAX_WRITE_BYTES = 5L << 30;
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
  <R> R store(ObjectStore store, ObjectName name, Runnable checkTarget, BiFunction<Draft, Optional<Checksum>, R> naming)
      throws IOException {
    Payload payload = bytes();
    if (payload.length() > LARGE_BYTES) {
      checkTarget.run();
    }
    boolean mayHaveReceipt = stated.get(Stamps.SESSION).isPresent() || stated.get(Stamps.TOKEN).isPresent();
    if (!mayHaveReceipt) { // A receipt outlives its object, and only the append itself finds it.
      store.throwUnlessRoom(name, payload.length());
    }
    return store(store, payload, Optional.empty(), naming);
  }

  /** The same for a part. If the client states no checksum, the bytes get the one that their upload wants. */
  <R> R storePart(ObjectStore store, ObjectName name, long uploadId, int number, BiFunction<Draft, Optional<Checksum>, R> naming)
      throws IOException {
    Payload payload = bytes();
    Optional<UploadTraits.ChecksumChoice> wanted = store.traitsOfUpload(name, uploadId).checksum();
    Optional<String> stated = payload.statedAlgorithm();
    if (wanted.isPresent() && stated.isPresent() && !stated.get().equals(wanted.get().algorithm())) {
      throw S3Error.INVALID_REQUEST.forValue("algorithm of the part's checksum", stated.get(),
          wanted.get().algorithm() + ", that of the upload");
    }
    store.throwUnlessRoomForPart(name, uploadId, number, payload.length());
    return store(store, payload, wanted.filter(_ -> stated.isEmpty()), naming);
  }

  private Payload bytes() {
    stated.requireAnnouncedChecksum();
    Payload payload = new Payload(exchange.body(), stated.withChecksumOfQuery(), payloadHash, signatures.orElseThrow());
    checkWriteSize(payload.length());
    return payload;
  }

  private <R> R store(ObjectStore store, Payload payload, Optional<UploadTraits.ChecksumChoice> wanted,
      BiFunction<Draft, Optional<Checksum>, R> naming) throws IOException {
    PartChecksums.Computed computed = new PartChecksums.Computed(wanted);
    memory.reserveUpload(payload.length());
    try (Draft draft = store.draft(payload.length())) {
      draft.readFrom(computed.watching(payload));
      payload.verifyMd5(draft.md5());
      return naming.apply(draft, payload.checksum().or(computed::result));
    }
  }

  boolean isPresent() {
    return !exchange.headers().get("content-length", "0").equals("0") || exchange.headers().contains("transfer-encoding");
  }

  XmlElement xml(String rootName) throws IOException {
    return xml(rootName, MAX_XML_BYTES);
  }

  XmlElement xml(String rootName, int maxBytes) throws IOException {
    return XmlElement.parse(document(maxBytes, S3Error.MALFORMED_XML), rootName);
  }

  byte[] document(int maxBytes, S3Error tooLarge) throws IOException {
    stated.requireAnnouncedChecksum();
    return document(stated.withChecksumOfQuery(), maxBytes, tooLarge);
  }

  /** In this call, a checksum is that of the object, and not that of the body. */
  XmlElement xmlOfCompletion() throws IOException {
    HttpHeaders headers = exchange.headers().copy();
    Arrays.stream(ChecksumKind.values()).map(ChecksumKind::header).forEach(headers::remove);
    return XmlElement.parse(document(headers, MAX_XML_BYTES, S3Error.MALFORMED_XML), "CompleteMultipartUpload");
  }

  private byte[] document(HttpHeaders headers, int maxBytes, S3Error tooLarge) throws IOException {
    Payload payload = new Payload(exchange.body(), headers, payloadHash, signatures.orElseThrow());
    if (payload.length() > maxBytes) {
      throw tooLarge.forValue("length", payload.length(), "at most %d KiB for this document".formatted(maxBytes >> 10));
    }
    byte[] document = memory.receive(payload, payload.length());
    payload.verifyMd5(ChecksumKind.MD5.newDigest().digest(document));
    return document;
  }
}
