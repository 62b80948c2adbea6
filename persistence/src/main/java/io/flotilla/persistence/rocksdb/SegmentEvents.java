package io.flotilla.persistence.rocksdb;

import io.flotilla.codec.RecordCodec;
import io.flotilla.persistence.kryo.KryoSerializer;
import io.flotilla.persistence.rocksdb.Format1Reader.Serialized;
import io.flotilla.persistence.segment.SerializedEvent;
import java.util.List;
import java.util.Optional;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.persistence.PersistentRepr;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.Serialization$;
import org.apache.pekko.serialization.Serializer;
import org.apache.pekko.serialization.Serializers;
import scala.jdk.javaapi.OptionConverters;

/** Converts between Pekko's events and those of the segments. Pekko's own form would copy each payload three more times. Thread-safe. */
record SegmentEvents(Serialization serialization) {
  /** All of an event but its payload, its number and its persistence id. */
  record Envelope(int serializerId, String manifest, String adapterManifest, String writerUuid, long timestamp, Optional<Metadata> metadata) {
    static final RecordCodec<Envelope> CODEC = RecordCodec.of(Envelope.class);
  }

  /** What Pekko attaches to the events of a replicated entity. */
  record Metadata(int serializerId, String manifest, byte[] bytes) {}

  SerializedEvent encode(PersistentRepr event) {
    Serializer serializer = serialization.findSerializerFor(event.payload());
    List<byte[]> pieces = serializer instanceof KryoSerializer kryo
        ? Serialization$.MODULE$.withTransportInformation(serialization.system(), () -> kryo.toPieces(event.payload()))
        : List.of(serialization.serialize(event.payload()).get());
    Envelope envelope = new Envelope(serializer.identifier(), Serializers.manifestFor(serializer, event.payload()), event.manifest(),
        event.writerUuid(), event.timestamp(), OptionConverters.toJava(event.metadata()).map(this::encodeMetadata));
    return new SerializedEvent(event.sequenceNr(), Envelope.CODEC.encode(envelope), pieces);
  }

  private Metadata encodeMetadata(Object object) {
    Serializer serializer = serialization.findSerializerFor(object);
    return new Metadata(serializer.identifier(), Serializers.manifestFor(serializer, object), serialization.serialize(object).get());
  }

  PersistentRepr decode(String persistenceId, SerializedEvent event) {
    Envelope envelope = Envelope.CODEC.decodeTrusted(event.envelope());
    Object payload = serialization.deserialize(event.payload(), envelope.serializerId, envelope.manifest).get();
    PersistentRepr plain = PersistentRepr.apply(payload, event.sequenceNr(), persistenceId, envelope.adapterManifest, false,
        ActorRef.noSender(), envelope.writerUuid).withTimestamp(envelope.timestamp);
    return envelope.metadata.map(object -> plain.withMetadata(serialization.deserialize(object.bytes, object.serializerId, object.manifest).get()))
        .orElse(plain);
  }

  /** The event in the form of the database. It is not deserialized, so a class that the application no longer has does no harm. */
  static byte[] asRecord(String persistenceId, SerializedEvent event) {
    Envelope envelope = Envelope.CODEC.decodeTrusted(event.envelope());
    return PekkoEnvelopes.event(persistenceId, new Format1Reader.Event(event.sequenceNr(),
        new Serialized(envelope.serializerId, envelope.manifest, event.payload()), envelope.adapterManifest, envelope.writerUuid,
        envelope.timestamp, envelope.metadata.map(object -> new Serialized(object.serializerId, object.manifest, object.bytes))));
  }
}
