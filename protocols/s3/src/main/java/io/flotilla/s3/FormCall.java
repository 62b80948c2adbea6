package io.flotilla.s3;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.files.ObjectStore;
import io.flotilla.files.namespace.Condition;
import io.flotilla.files.namespace.NamespaceReply;
import io.flotilla.files.namespace.ObjectInfo;
import io.flotilla.files.namespace.ObjectName;
import io.flotilla.files.namespace.Refusal;
import io.flotilla.files.namespace.StoreException;
import io.flotilla.files.rules.Traits;
import io.flotilla.files.stream.Draft;
import io.flotilla.s3.body.StatedHashes;
import io.flotilla.s3.checksum.ChecksumKind;
import io.flotilla.s3.documents.TagDocument;
import io.flotilla.s3.form.FormPolicy;
import io.flotilla.s3.form.FormReader;
import io.flotilla.s3.transport.Exchange;
import io.flotilla.s3.wire.Digits;
import io.flotilla.s3.wire.Etags;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Target;
import io.flotilla.s3.wire.XmlElement;
import io.flotilla.s3.wire.XmlWriter;
import io.flotilla.text.PercentEncoding;
import io.netty.handler.codec.http.DefaultHttpHeaders;
import io.netty.handler.codec.http.HttpHeaders;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** An upload by HTML form: {@code POST /bucket}. The signature is in the body, and covers a policy for the other fields. */
record FormCall(ObjectStore store) {
  private static final int CREATED = 201;
  private static final int SEE_OTHER = 303;
  private static final String FILE_NAME = "${filename}";
  private static final String STATUS = "success_action_status";
  private static final List<String> REDIRECTS = List.of("success_action_redirect", "redirect");
  private static final Set<String> OWN_FIELDS = Set.of("file", "key", "acl", "tagging", STATUS);

  /** Checks the signature of a form's fields, and returns what its key may do. */
  interface Gate {
    RequestAccess admit(Map<String, String> fields);
  }

  void post(Exchange exchange, S3Target target, Gate gate, Reservations memory, S3Reply reply) throws IOException {
    long length = Digits.parse(exchange.headers().get("content-length", ""));
    if (length == Digits.MALFORMED) {
      throw S3Error.MISSING_CONTENT_LENGTH.because("The request must have the header Content-Length");
    }
    FormReader reader = new FormReader(exchange.body(), exchange.headers().get("content-type", ""));
    FormReader.Form form = reader.readFields();
    RequestAccess access = gate.admit(form.fields());
    SortedMap<String, String> fields = expanded(form, target.bucket());
    FormPolicy policy = FormPolicy.parse(form.fields().get("policy"));
    policy.check(fields, Instant.now());
    ObjectName name = access.writableObject(fields.get("key"));
    S3Handler.throwUnlessPlaceFor(access.caller(), exchange); // Not earlier, because a signature stays right after its policy has expired.
    Optional<URI> redirect = redirectOf(fields);
    long maxBytes = Math.min(Math.min(length, policy.maxBytes()), S3Body.MAX_WRITE_BYTES);
    memory.reserveUpload(maxBytes);
    NamespaceReply.Stored stored = store(reader, name, fields, policy.minBytes(), maxBytes, access.isAdmin());
    TraitHeaders.addTo(reply, stored);
    answer(reply, Elements.urlOf(exchange.origin(), target, name), name, stored.info(), redirect,
        fields.getOrDefault(STATUS, ""));
  }

  /** As at AWS, the policy applies to the fields with the file's name in them. */
  private static SortedMap<String, String> expanded(FormReader.Form form, String bucket) {
    SortedMap<String, String> fields = new TreeMap<>(form.fields());
    long uses = fields.values().stream().mapToLong(value -> value.split(Pattern.quote(FILE_NAME), -1).length - 1).sum();
    if (uses * form.fileName().length() > FormReader.MAX_FIELD_BYTES) {
      throw S3Error.MAX_POST_PRE_DATA_LENGTH_EXCEEDED.because(
          "%s must add at most %d characters to the fields".formatted(FILE_NAME, FormReader.MAX_FIELD_BYTES));
    }
    fields.replaceAll((_, value) -> value.replace(FILE_NAME, form.fileName()));
    if (!bucket.equals(fields.computeIfAbsent("bucket", _ -> bucket))) {
      throw S3Error.INVALID_ARGUMENT.forValue("bucket", fields.get("bucket"), bucket + ", the bucket of the form's URL");
    }
    if (fields.getOrDefault("key", "").isEmpty()) {
      throw S3Error.INVALID_ARGUMENT.because("The form must have the field key before its file")
          .with("ArgumentName", "key");
    }
    return fields;
  }

  private NamespaceReply.Stored store(FormReader reader, ObjectName name, Map<String, String> fields, long minBytes,
      long maxBytes, boolean isOfAdmin) throws IOException {
    S3Headers headers = headersOf(fields);
    SortedMap<String, String> stored = headers.toStore();
    Traits traits = traitsOf(fields, headers, name);
    StatedHashes hashes = new StatedHashes(headers.withChecksumOfQuery());
    var _ = store.bucket(name.bucket());
    try (Draft draft = store.draft(maxBytes)) {
      draft.readFrom(hashes.watching(reader.file()));
      reader.readRest().stream().filter(FormCall::asksForSomething).findFirst().ifPresent(late -> {
        throw S3Error.INVALID_ARGUMENT.because("The form must have one file, and the field %s before it".formatted(late))
            .with("ArgumentName", late);
      });
      if (draft.sizeBytes() < minBytes) {
        throw S3Error.ENTITY_TOO_SMALL.forValue("bytes of the file", draft.sizeBytes(), "at least " + minBytes)
            .with("ProposedSize", draft.sizeBytes()).with("MinSizeAllowed", minBytes);
      }
      return store.withAdmin(isOfAdmin).put(name, draft, hashes.verify(draft.md5()), stored, Condition.NONE, traits);
    } catch (StoreException failure) {
      throw failure.refusal() == Refusal.TOO_LARGE ? StoreErrors.of(failure).with("MaxSizeAllowed", maxBytes) : failure;
    }
  }

  private static boolean asksForSomething(String field) {
    return field.startsWith("x-amz-") || OWN_FIELDS.contains(field) || REDIRECTS.contains(field) || isPlainHeader(field);
  }

  private static boolean isPlainHeader(String field) {
    return S3Headers.STANDARD.contains(field) || AcceptedHeaders.STANDARD.contains(field) || field.equals("content-md5")
        || ChecksumKind.ofHeader(field).isPresent();
  }

  /** The fields as the headers of a PUT. */
  private static S3Headers headersOf(Map<String, String> fields) {
    HttpHeaders standard = new DefaultHttpHeaders();
    Map<String, String> amz = new HashMap<>(fields);
    fields.forEach((name, value) -> {
      if (isPlainHeader(name)) {
        standard.set(name, S3Headers.valueOf(name, value.strip()));
      } else if (name.equals("acl")) {
        amz.put(TraitHeaders.ACL, value);
      }
    });
    S3Headers headers = new S3Headers(standard, amz);
    AcceptedHeaders.check(S3Call.POST_OBJECT, headers);
    return headers;
  }

  private Traits traitsOf(Map<String, String> fields, S3Headers headers, ObjectName name) {
    Traits traits = TraitHeaders.ofWrite(headers, name, store);
    return Optional.ofNullable(fields.get("tagging"))
        .map(xml -> TagDocument.read(XmlElement.parse(xml.getBytes(UTF_8), TagDocument.ROOT), TagDocument.MAX_OF_OBJECT))
        .map(traits::withTags).orElse(traits);
  }

  private static Optional<URI> redirectOf(Map<String, String> fields) {
    return REDIRECTS.stream().map(name -> fields.getOrDefault(name, "")).filter(url -> !url.isEmpty()).findFirst().map(url -> {
      try {
        URI uri = new URI(url);
        if (uri.getRawAuthority() != null
            && ("http".equalsIgnoreCase(uri.getScheme()) || "https".equalsIgnoreCase(uri.getScheme()))) {
          return uri;
        }
      } catch (URISyntaxException _) {
        // Refused below.
      }
      throw S3Error.INVALID_ARGUMENT.forValue(REDIRECTS.getFirst(), url, "a URL that begins with http:// or https://");
    });
  }

  private static void answer(S3Reply reply, String url, ObjectName name, ObjectInfo info, Optional<URI> redirect,
      String status)
      throws IOException {
    String etag = Etags.quote(info.etag());
    reply.add("ETag", etag);
    reply.add("Location", redirect.map(page -> withResult(page, name, etag)).orElse(url));
    if (redirect.isPresent()) {
      reply.send(reply.head(SEE_OTHER));
    } else if (status.equals("201")) {
      reply.xml(CREATED, XmlWriter.withoutNamespace("PostResponse").add("Location", url).add("Bucket", name.bucket())
          .add("Key", name.key()).add("ETag", etag));
    } else {
      reply.send(reply.head(status.equals("200") ? S3Reply.OK : S3Reply.NO_CONTENT));
    }
  }

  private static String withResult(URI page, ObjectName name, String etag) {
    String[] sides = page.toASCIIString().split("#", 2);
    return "%s%sbucket=%s&key=%s&etag=%s%s".formatted(sides[0], page.getRawQuery() == null ? "?" : "&", name.bucket(),
        PercentEncoding.encode(name.key()), PercentEncoding.encode(etag), sides.length == 1 ? "" : "#" + sides[1]);
  }
}
