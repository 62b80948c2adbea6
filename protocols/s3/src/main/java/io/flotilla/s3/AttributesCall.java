package io.flotilla.s3;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Checksum;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.PartSummary;
import io.flotilla.s3.wire.Digits;
import io.flotilla.s3.wire.S3Dates;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.XmlWriter;
import java.io.IOException;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;

/** GetObjectAttributes. */
record AttributesCall(ObjectStore store) {
  static final String WANTED = "x-amz-object-attributes";
  static final String MAX_PARTS = "x-amz-max-parts";
  static final String MARKER = "x-amz-part-number-marker";

  private static final List<String> ATTRIBUTES = List.of("ETag", "Checksum", "ObjectParts", "StorageClass", "ObjectSize");

  void get(S3Request request, S3Reply reply) throws IOException {
    String header = request.headers().get(WANTED).orElse("");
    List<String> wanted = Arrays.stream(header.split(",", -1)).map(String::strip).toList();
    if (!ATTRIBUTES.containsAll(wanted)) {
      throw S3Error.INVALID_ARGUMENT.forValue(WANTED, header, "some of " + String.join(", ", ATTRIBUTES));
    }
    int marker = numberIn(request, MARKER, 0, UploadCalls.MAX_PARTS);
    int most = numberIn(request, MAX_PARTS, Listing.MAX_ITEMS, Listing.MAX_ITEMS);
    NamespaceReply.FoundVersion found = WantedVersion.find(request, store, marker, most, reply);
    ObjectInfo info = found.info();
    if (ReadCalls.answerIfUnwanted(request, reply, info)) {
      return;
    }
    XmlWriter xml = XmlWriter.of("GetObjectAttributesResponse");
    for (String attribute : ATTRIBUTES.stream().filter(wanted::contains).toList()) {
      switch (attribute) {
        case "ETag" -> xml.add(attribute, info.etag());
        case "Checksum" -> info.checksum().ifPresent(checksum -> addChecksum(xml, checksum));
        case "ObjectParts" -> addParts(xml, found, marker, most);
        case "StorageClass" -> xml.add(attribute, Elements.STORAGE_CLASS);
        default -> xml.add(attribute, info.sizeBytes());
      }
    }
    reply.add("Last-Modified", S3Dates.forHeader(Instant.ofEpochMilli(info.modifiedMillis())));
    reply.xml(xml);
  }

  private static int numberIn(S3Request request, String header, int usual, int most) {
    return request.headers().get(header).map(text -> Math.clamp(Digits.require(header, text), 0, most)).orElse(usual);
  }

  /** Here AWS leaves out the number of parts. */
  private static void addChecksum(XmlWriter xml, Checksum checksum) {
    xml.begin("Checksum").add("Checksum" + checksum.algorithm(), checksum.value().split("-", 2)[0])
        .add("ChecksumType", PartChecksums.typeOf(checksum)).end();
  }

  private static void addParts(XmlWriter xml, NamespaceReply.FoundVersion found, int marker, int most) {
    NamespaceReply.PartRange parts = found.parts();
    if (parts.count() == 0) {
      return;
    }
    int last = marker + parts.range().size();
    xml.begin("ObjectParts").add("PartsCount", parts.count()).add("PartNumberMarker", marker)
        .add("NextPartNumberMarker", last)
        .add("MaxParts", most).add("IsTruncated", last < parts.count());
    int number = marker;
    for (PartSummary part : parts.range()) {
      xml.begin("Part").add("PartNumber", ++number).add("Size", part.sizeBytes());
      Elements.addChecksum(xml, PartChecksums.ofPart(found.info(), part)).end();
    }
    xml.end();
  }
}
