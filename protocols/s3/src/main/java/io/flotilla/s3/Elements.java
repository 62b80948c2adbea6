package io.flotilla.s3;

import io.flotilla.files.namespace.Checksum;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.s3.wire.Etags;
import io.flotilla.s3.wire.S3Dates;
import io.flotilla.s3.wire.S3Target;
import io.flotilla.s3.wire.XmlWriter;
import io.flotilla.text.PercentEncoding;
import java.time.Instant;
import java.util.Optional;

/** The parts that several XML responses have in common. */
final class Elements {
  static final String STORAGE_CLASS = "STANDARD";
  static final String REGION = "us-east-1";

  /** Nothing has an owner, but clients expect one. */
  static final String OWNER = "flotilla";

  private Elements() {}

  static String time(long epochMillis) {
    return S3Dates.forXml(Instant.ofEpochMilli(epochMillis));
  }

  /** The URL of an object, in the style of the request. */
  static String urlOf(String origin, S3Target request, ObjectName name) {
    return origin + (request.isVirtualHosted() ? "" : "/" + name.bucket()) + "/" + PercentEncoding.encodePath(name.key());
  }

  static XmlWriter addVersion(XmlWriter xml, long modifiedMillis, String etag) {
    return xml.add("LastModified", time(modifiedMillis)).add("ETag", Etags.quote(etag));
  }

  static XmlWriter addChecksum(XmlWriter xml, Optional<Checksum> checksum) {
    return checksum.map(present -> xml.add("Checksum" + present.algorithm(), present.value())).orElse(xml);
  }

  static XmlWriter addOwner(XmlWriter xml) {
    return endWithOwner(xml.begin("Owner"));
  }

  static XmlWriter addUploadFacts(XmlWriter xml) {
    return addOwner(endWithOwner(xml.begin("Initiator"))).add("StorageClass", STORAGE_CLASS);
  }

  static XmlWriter privateAcl() {
    XmlWriter xml = addOwner(XmlWriter.of("AccessControlPolicy")).begin("AccessControlList").begin("Grant")
        .begin("Grantee", " xmlns:xsi=\"http://www.w3.org/2001/XMLSchema-instance\" xsi:type=\"CanonicalUser\"");
    return endWithOwner(xml).add("Permission", "FULL_CONTROL");
  }

  private static XmlWriter endWithOwner(XmlWriter xml) {
    return xml.add("ID", OWNER).add("DisplayName", OWNER).end();
  }
}
