package io.flotilla.s3;

import io.flotilla.files.namespace.NamespaceReply.PartInfo;
import io.flotilla.files.namespace.UploadTraits;
import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.checksum.JoinedCrc;
import io.flotilla.s3.wire.Digits;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.s3.wire.XmlElement;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** The size and the checksums that a CompleteMultipartUpload states, in its headers and in its elements {@code Part}. */
record CompletionClaims(S3Headers headers, List<XmlElement> elements) {
  static final String SIZE = "x-amz-mp-object-size";

  private static final String TYPE = PartChecksums.TYPE;

  CompletionClaims {
    elements.stream().flatMap(part -> part.children().stream()).filter(CompletionClaims::isUnknownChecksum).findFirst().ifPresent(unknown -> {
      throw S3Error.NOT_IMPLEMENTED.because("Flotilla cannot check the element " + unknown.name());
    });
  }

  private static boolean isUnknownChecksum(XmlElement element) {
    return element.name().startsWith("Checksum") && !element.text().isBlank()
        && Arrays.stream(ChecksumKind.values()).noneMatch(kind -> element.name().equals("Checksum" + kind));
  }

  boolean arePresent() {
    return headers.get(SIZE).isPresent() || Arrays.stream(ChecksumKind.values()).anyMatch(kind ->
        headers.get(kind.header()).isPresent() || elements.stream().anyMatch(element -> statedIn(element, kind).isPresent()));
  }

  /** {@code parts} has the stored part for each element. */
  void check(List<PartInfo> parts) {
    long size = parts.stream().mapToLong(PartInfo::sizeBytes).sum();
    headers.get(SIZE).filter(stated -> Digits.require(SIZE, stated) != size).ifPresent(stated -> {
      throw S3Error.INVALID_REQUEST.forValue(SIZE, stated, size + ", the size of all parts");
    });
    for (ChecksumKind kind : ChecksumKind.values()) {
      for (int i = 0; i < parts.size(); i++) {
        Optional<String> stated = statedIn(elements.get(i), kind);
        if (stated.isPresent() && !stated.equals(PartChecksums.storedIn(parts.get(i), kind))) {
          throw S3Error.INVALID_PART.because("Part %s was not uploaded with this Checksum%s".formatted(parts.get(i).number(), kind))
              .with("PartNumber", parts.get(i).number()).with("ETag", parts.get(i).etag());
        }
      }
      headers.get(kind.header()).ifPresent(stated -> checkWhole(kind, stated, parts));
    }
  }

  /** Without the header, either type is right. */
  private void checkWhole(ChecksumKind kind, String stated, List<PartInfo> parts) {
    String type = headers.get(TYPE).orElse(stated.contains("-") ? "COMPOSITE" : "");
    boolean isRight = switch (type) {
      case "COMPOSITE" -> isComposite(kind, stated, parts);
      case "FULL_OBJECT" -> isFull(kind, stated, parts);
      case "" -> isComposite(kind, stated, parts) || isFull(kind, stated, parts);
      default -> throw S3Error.INVALID_REQUEST.forValue(TYPE, type, "COMPOSITE or FULL_OBJECT");
    };
    if (!isRight) {
      throw S3Error.BAD_DIGEST.because("The parts do not match " + kind.header()).with("ExpectedDigest", stated);
    }
  }

  private static boolean isComposite(ChecksumKind kind, String stated, List<PartInfo> parts) {
    String actual = joined(kind, true, parts);
    return actual.equals(stated) || actual.equals(stated + "-" + parts.size());
  }

  private static boolean isFull(ChecksumKind kind, String stated, List<PartInfo> parts) {
    if (JoinedCrc.of(kind).isEmpty()) {
      throw uncheckable(kind, "only a CRC can have the type FULL_OBJECT");
    }
    return joined(kind, false, parts).equals(stated);
  }

  private static String joined(ChecksumKind kind, boolean isComposite, List<PartInfo> parts) {
    parts.stream().filter(part -> PartChecksums.storedIn(part, kind).isEmpty()).findFirst().ifPresent(part -> {
      throw uncheckable(kind, "part " + part.number() + " was uploaded without such a checksum");
    });
    return PartChecksums.join(new UploadTraits.ChecksumChoice(kind.name(), isComposite), parts).orElseThrow().value();
  }

  private static S3Exception uncheckable(ChecksumKind kind, String reason) {
    return S3Error.NOT_IMPLEMENTED.because(kind.header() + " cannot be checked, because " + reason).with("Header", kind.header());
  }

  private static Optional<String> statedIn(XmlElement element, ChecksumKind kind) {
    return element.find("Checksum" + kind).map(String::strip).filter(text -> !text.isEmpty());
  }
}
