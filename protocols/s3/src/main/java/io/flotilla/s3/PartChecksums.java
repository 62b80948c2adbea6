package io.flotilla.s3;

import io.flotilla.files.namespace.Checksum;
import io.flotilla.files.namespace.NamespaceReply.PartInfo;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.PartSummary;
import io.flotilla.files.namespace.UploadTraits.ChecksumChoice;
import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.checksum.JoinedCrc;
import io.flotilla.s3.wire.S3Error;
import java.io.InputStream;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The checksum of an object that is uploaded in parts. It is computed from those of the parts. */
final class PartChecksums {
  static final String TYPE = "x-amz-checksum-type";
  static final String COMPOSITE = "COMPOSITE";
  static final String FULL_OBJECT = "FULL_OBJECT";

  private PartChecksums() {}

  /** What a CreateMultipartUpload asks for. The default types are those of AWS. */
  static Optional<ChecksumChoice> choiceOf(S3Headers headers) {
    return headers.get(AcceptedHeaders.ALGORITHM).map(name -> ChecksumKind.valueOf(name.toUpperCase(Locale.ROOT))).map(kind -> {
      boolean isComposite = statedType(headers).map(COMPOSITE::equalsIgnoreCase).orElse(kind != ChecksumKind.CRC64NVME);
      if (!isComposite && JoinedCrc.of(kind).isEmpty()) {
        throw S3Error.INVALID_REQUEST.forValue(TYPE, FULL_OBJECT, COMPOSITE + " for " + kind);
      }
      return new ChecksumChoice(kind.name(), isComposite);
    });
  }

  /** MinIO's client for Go sends the type as the mode. */
  private static Optional<String> statedType(S3Headers headers) {
    return headers.get(TYPE).or(() -> headers.get(AcceptedHeaders.MODE).filter(mode -> !mode.equalsIgnoreCase("ENABLED")));
  }

  /** Refuses a completion that states another type than its upload has. */
  static void checkType(ChecksumChoice choice, S3Headers headers) {
    statedType(headers).filter(type -> !type.equalsIgnoreCase(typeOf(choice.isComposite()))).ifPresent(type -> {
      throw S3Error.INVALID_REQUEST.forValue(TYPE, type, typeOf(choice.isComposite()) + ", that of the upload");
    });
  }

  /** Empty if a part has no checksum of this algorithm, or if the type needs a CRC. */
  static Optional<Checksum> join(ChecksumChoice choice, List<PartInfo> parts) {
    ChecksumKind kind = ChecksumKind.valueOf(choice.algorithm());
    if (parts.stream().anyMatch(part -> storedIn(part, kind).isEmpty())) {
      return Optional.empty();
    }
    if (choice.isComposite()) {
      MessageDigest digest = kind.newDigest();
      parts.forEach(part -> digest.update(hashOf(part, kind)));
      return Optional.of(new Checksum(kind.name(),
          Base64.getEncoder().encodeToString(digest.digest()) + "-" + parts.size()));
    }
    return JoinedCrc.of(kind).map(crc -> {
      parts.forEach(part -> crc.append(hashOf(part, kind), part.sizeBytes()));
      return new Checksum(kind.name(), Base64.getEncoder().encodeToString(crc.digest()));
    });
  }

  private static byte[] hashOf(PartInfo part, ChecksumKind kind) {
    return Base64.getDecoder().decode(storedIn(part, kind).orElseThrow());
  }

  static Optional<String> storedIn(PartInfo part, ChecksumKind kind) {
    return part.checksum().filter(checksum -> checksum.algorithm().equals(kind.name())).map(Checksum::value);
  }

  /** Base64 has no hyphen. */
  static String typeOf(Checksum checksum) {
    return typeOf(checksum.value().contains("-"));
  }

  static String typeOf(boolean isComposite) {
    return isComposite ? COMPOSITE : FULL_OBJECT;
  }

  static Optional<Checksum> ofPart(ObjectInfo object, PartSummary part) {
    return object.checksum().filter(_ -> !part.checksum().isEmpty())
        .map(whole -> new Checksum(whole.algorithm(), part.checksum()));
  }

  /** Computes the checksum that the upload wants, for a part whose client states none. */
  static final class Computed {
    private final Optional<ChecksumKind> kind;
    private final Optional<MessageDigest> digest;

    Computed(Optional<ChecksumChoice> choice) {
      kind = choice.map(chosen -> ChecksumKind.valueOf(chosen.algorithm()));
      digest = kind.map(ChecksumKind::newDigest);
    }

    InputStream watching(InputStream bytes) {
      return digest.<InputStream>map(hash -> new DigestInputStream(bytes, hash)).orElse(bytes);
    }

    Optional<Checksum> result() {
      return kind.map(chosen ->
          new Checksum(chosen.name(), Base64.getEncoder().encodeToString(digest.orElseThrow().digest())));
    }
  }
}
