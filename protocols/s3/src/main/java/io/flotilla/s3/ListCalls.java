package io.flotilla.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Listing;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.rules.VersionId;
import io.flotilla.s3.wire.Digits;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.XmlWriter;
import io.flotilla.text.PercentEncoding;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/** The listings of a bucket. They differ mostly in how a page names the next one. */
record ListCalls(ObjectStore store) {
  XmlWriter withMarker(S3Request request) {
    Question question = Question.of(request, "max-keys", request.parameter("marker"));
    NamespaceReply.ObjectPage page = request.access().list(question.listing, store);
    XmlWriter xml = question.begin("ListBucketResult", page.next())
        .add("Marker", question.encode(question.listing.after()));
    page.next().ifPresent(next -> xml.add("NextMarker", question.encode(next)));
    page.objects().forEach(object -> Elements.addOwner(question.describe(xml.begin("Contents"), object)).end());
    return question.end(xml, page.commonPrefixes());
  }

  XmlWriter withToken(S3Request request) {
    var _ = request.choice("list-type", "2");
    String token = request.parameter("continuation-token");
    Question question = Question.of(request, "max-keys", token.isEmpty() ? request.parameter("start-after") : keyOf(token));
    NamespaceReply.ObjectPage page = request.access().list(question.listing, store);
    XmlWriter xml = question.begin("ListBucketResult", page.next())
        .add("KeyCount", page.objects().size() + page.commonPrefixes().size());
    request.target().parameter("continuation-token").ifPresent(given -> xml.add("ContinuationToken", given));
    request.target().parameter("start-after").ifPresent(key -> xml.add("StartAfter", question.encode(key)));
    page.next().ifPresent(next -> xml.add("NextContinuationToken", tokenOf(next)));
    boolean wantsOwner = request.choice("fetch-owner", "true", "false").equalsIgnoreCase("true");
    for (NamespaceReply.ListedObject object : page.objects()) {
      question.describe(xml.begin("Contents"), object);
      (wantsOwner ? Elements.addOwner(xml) : xml).end();
    }
    return question.end(xml, page.commonPrefixes());
  }

  private String tokenOf(String key) {
    return OpaqueIds.textOf(Base64.getUrlEncoder().withoutPadding().encodeToString(key.getBytes(UTF_8)));
  }

  private static String keyOf(String token) {
    try {
      byte[] key = Base64.getUrlDecoder().decode(OpaqueIds.withoutPrefix(token));
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(key)).toString();
    } catch (IllegalArgumentException | CharacterCodingException _) {
      throw S3Error.INVALID_ARGUMENT.forValue("continuation-token", token, "the NextContinuationToken of a page");
    }
  }

  XmlWriter versions(S3Request request) {
    var _ = request.access().listableBucket(request.parameter("prefix"));
    Question question = Question.of(request, "max-keys", request.parameter("key-marker"));
    String idMarker = request.parameter("version-id-marker");
    Optional<VersionId> afterId = Optional.of(idMarker).filter(id -> !id.isEmpty()).map(S3Names::version);
    if (afterId.filter(id -> !id.isNull()).isPresent() && question.listing.after().isEmpty()) {
      throw S3Error.INVALID_ARGUMENT.forValue("version-id-marker", idMarker, "sent with a key-marker");
    }
    NamespaceReply.VersionPage page = store.versions().list(question.listing, afterId);
    XmlWriter xml = question.begin("ListVersionsResult", page.next())
        .add("KeyMarker", question.encode(question.listing.after()))
        .add("VersionIdMarker", idMarker);
    // After a common prefix, the id has no effect.
    page.next().ifPresent(next -> xml.add("NextKeyMarker", question.encode(next))
        .add("NextVersionIdMarker", page.versions().isEmpty() ? VersionId.NULL : page.versions().getLast().place()));
    for (NamespaceReply.ListedVersion version : page.versions()) {
      NamespaceReply.ListedObject object = version.object();
      if (version.isMarker()) {
        xml.begin("DeleteMarker").add("Key", question.encode(object.key()))
            .add("LastModified", Elements.time(object.modifiedMillis()));
      } else {
        question.describe(xml.begin("Version"), object);
      }
      Elements.addOwner(xml).add("VersionId", version.id()).add("IsLatest", version.isCurrent()).end();
    }
    return question.end(xml, page.commonPrefixes());
  }

  XmlWriter uploads(S3Request request) {
    var _ = request.access().listableBucket(request.parameter("prefix"));
    Question question = Question.of(request, "max-uploads", request.parameter("key-marker"));
    String idMarker = request.parameter("upload-id-marker");
    NamespaceReply.UploadPage page = store.listUploads(question.listing,
        idMarker.isEmpty() ? Optional.empty() : Optional.of(Digits.require("upload-id-marker", OpaqueIds.withoutPrefix(idMarker))));
    XmlWriter xml = question.echo(XmlWriter.of("ListMultipartUploadsResult").add("Bucket", question.listing.bucket()))
        .add("MaxUploads", question.listing.maxItems()).add("IsTruncated", page.next().isPresent())
        .add("KeyMarker", question.encode(question.listing.after())).add("UploadIdMarker", idMarker);
    // After a common prefix, the id has no effect.
    page.next().ifPresent(next -> xml.add("NextKeyMarker", question.encode(next))
        .add("NextUploadIdMarker", page.uploads().isEmpty() ? "" : OpaqueIds.textOf(page.uploads().getLast().id())));
    for (NamespaceReply.UploadInfo upload : page.uploads()) {
      xml.begin("Upload").add("Key", question.encode(upload.key())).add("UploadId", OpaqueIds.textOf(upload.id()));
      Elements.addUploadFacts(xml).add("Initiated", Elements.time(upload.createdMillis())).end();
    }
    return question.end(xml, page.commonPrefixes());
  }

  /** The parameters that all listings have, and the parts of the answer that depend on them. It checks no permission. */
  private record Question(Listing listing, boolean encodesKeys) {
    static Question of(S3Request request, String sizeParameter, String after) {
      String prefix = request.parameter("prefix");
      String bucket = S3Names.bucket(request.target().bucket());
      String encoding = request.choice("encoding-type", "url");
      int size = request.reservePage(sizeParameter, Listing.MAX_ITEMS);
      return new Question(new Listing(bucket, prefix, request.parameter("delimiter"), after, size), !encoding.isEmpty());
    }

    String encode(String key) {
      return encodesKeys ? PercentEncoding.encodePath(key) : key;
    }

    XmlWriter begin(String root, Optional<String> next) {
      return echo(XmlWriter.of(root).add("Name", listing.bucket()))
          .add("MaxKeys", listing.maxItems()).add("IsTruncated", next.isPresent());
    }

    XmlWriter echo(XmlWriter xml) {
      xml.add("Prefix", encode(listing.prefix()));
      if (!listing.delimiter().isEmpty()) {
        xml.add("Delimiter", encode(listing.delimiter()));
      }
      return encodesKeys ? xml.add("EncodingType", "url") : xml;
    }

    XmlWriter describe(XmlWriter xml, NamespaceReply.ListedObject object) {
      return Elements.addVersion(xml.add("Key", encode(object.key())), object.modifiedMillis(), object.etag())
          .add("Size", object.sizeBytes()).add("StorageClass", Elements.STORAGE_CLASS);
    }

    XmlWriter end(XmlWriter xml, List<String> commonPrefixes) {
      commonPrefixes.forEach(prefix -> xml.begin("CommonPrefixes").add("Prefix", encode(prefix)).end());
      return xml;
    }
  }
}
