package io.flotilla.persistence.rocksdb;

import io.flotilla.persistence.rocksdb.Format1Reader.Event;
import io.flotilla.persistence.rocksdb.Format1Reader.Serialized;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import org.apache.pekko.persistence.serialization.MessageFormats.PersistentMessage;
import org.apache.pekko.persistence.serialization.MessageFormats.PersistentPayload;
import org.apache.pekko.protobufv3.internal.ByteString;

/**
 * Wraps serialized objects of format 1 or of a segment as Pekko's serializers of events and snapshots do. The objects are not deserialized.
 * So their bytes stay the same, and a class that the application no longer has cannot prevent the conversion.
 */
final class PekkoEnvelopes {
  private PekkoEnvelopes() {}

  /** The serialized form of a {@code PersistentRepr}. Equal arguments give equal bytes. */
  static byte[] event(String persistenceId, Event event) {
    PersistentMessage.Builder message = PersistentMessage.newBuilder()
        .setPersistenceId(persistenceId)
        .setSequenceNr(event.sequenceNr())
        .setPayload(payload(event.payload()))
        .setManifest(event.adapterManifest())
        .setWriterUuid(event.writerUuid())
        .setTimestamp(event.timestamp());
    event.metadata().map(PekkoEnvelopes::payload).ifPresent(message::setMetadata);
    return message.build().toByteArray();
  }

  /** The serialized form of a {@code Snapshot}. It ends with the object's bytes, so more of them may be appended. */
  static byte[] snapshot(Serialized object) {
    byte[] manifest = object.manifest().getBytes(StandardCharsets.UTF_8);
    int headerBytes = Integer.BYTES + manifest.length;
    return ByteBuffer.allocate(Integer.BYTES + headerBytes + object.bytes().length).order(ByteOrder.LITTLE_ENDIAN)
        .putInt(headerBytes).putInt(object.serializerId()).put(manifest).put(object.bytes()).array();
  }

  private static PersistentPayload payload(Serialized object) {
    return PersistentPayload.newBuilder()
        .setSerializerId(object.serializerId())
        .setPayloadManifest(ByteString.copyFromUtf8(object.manifest()))
        .setPayload(ByteString.copyFrom(object.bytes()))
        .build();
  }
}
