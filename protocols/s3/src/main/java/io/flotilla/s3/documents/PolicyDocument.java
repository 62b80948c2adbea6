package io.flotilla.s3.documents;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.files.rules.PublicAccess;
import io.flotilla.files.rules.PublicAccess.KeyPattern;
import io.flotilla.s3.wire.JsonValue;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.text.Utf8;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * A bucket policy. It may only let everybody read and list, as {@code mc anonymous set download} writes it. Any other
 * policy is refused, because a statement that is not obeyed could leave data open.
 */
public final class PolicyDocument {
  public static final int MAX_BYTES = 20 << 10;

  private static final String ARN = "arn:aws:s3:::";
  private static final String GET_OBJECT = "s3:getobject";
  private static final String LIST_BUCKET = "s3:listbucket";
  private static final String GET_LOCATION = "s3:getbucketlocation";

  private final String bucketArn;
  private final List<KeyPattern> keys = new ArrayList<>();
  private final List<KeyPattern> prefixes = new ArrayList<>();
  private boolean showsLocation;

  private PolicyDocument(String bucket) {
    bucketArn = ARN + bucket;
  }

  public static PublicAccess read(String bucket, byte[] document) {
    if (Utf8.firstMalformed(document, 0, document.length) < document.length) {
      throw S3Error.MALFORMED_POLICY.because("The policy must be UTF-8");
    }
    String text = new String(document, UTF_8).replaceFirst("^\uFEFF", ""); // Editors on Windows add this mark.
    JsonValue policy = JsonValue.parse(text, S3Error.MALFORMED_POLICY);
    offerOnly("field", policy.fields().keySet(), "Version", "Id", "Statement");
    policy.find("Version").map(JsonValue::text).filter(version -> !Set.of("2012-10-17", "2008-10-17").contains(version))
        .ifPresent(version -> {
          throw S3Error.MALFORMED_POLICY.forValue("Version", version, "2012-10-17");
        });
    PolicyDocument reader = new PolicyDocument(bucket);
    policy.require("Statement").oneOrMore().forEach(reader::add);
    return new PublicAccess(text, List.copyOf(reader.keys), List.copyOf(reader.prefixes), reader.showsLocation);
  }

  private void add(JsonValue statement) {
    offerOnly("field", statement.fields().keySet(), "Sid", "Effect", "Principal", "Action", "Resource", "Condition");
    offerOnly("Effect", List.of(statement.require("Effect").text()), "Allow");
    checkPrincipal(statement.require("Principal"));
    List<String> actions = textsOf(statement.require("Action")).stream().map(action -> action.toLowerCase(Locale.ROOT))
        .distinct().toList();
    offerOnly("Action", actions, GET_OBJECT, LIST_BUCKET, GET_LOCATION);
    Optional<JsonValue> condition = statement.find("Condition").filter(given -> !given.fields().isEmpty());
    if (condition.isPresent() && !actions.stream().allMatch(LIST_BUCKET::equals)) {
      throw notOffered("a Condition for another Action than s3:ListBucket");
    }
    List<String> resources = textsOf(statement.require("Resource"));
    List<KeyPattern> objects = resources.stream().filter(arn -> !arn.equals(bucketArn)).map(this::objectsOf).toList();
    for (String action : actions) {
      if (action.equals(GET_OBJECT) ? objects.isEmpty() : !resources.contains(bucketArn)) {
        throw S3Error.MALFORMED_POLICY.because("The Action %s does not apply to any Resource of its statement"
            .formatted(action));
      }
      switch (action) {
        case GET_OBJECT -> keys.addAll(objects);
        case LIST_BUCKET -> prefixes.addAll(condition.map(PolicyDocument::prefixesOf).orElse(List.of(patternOf("*"))));
        default -> showsLocation = true;
      }
    }
  }

  private static void checkPrincipal(JsonValue principal) {
    if (principal.isObject()) {
      offerOnly("Principal", principal.fields().keySet(), "AWS");
    }
    offerOnly("Principal", textsOf(principal.isObject() ? principal.require("AWS") : principal), "*");
  }

  private KeyPattern objectsOf(String arn) {
    if (!arn.startsWith(bucketArn + "/")) {
      throw S3Error.MALFORMED_POLICY.forValue("Resource", arn, "%s or %s/PREFIX*".formatted(bucketArn, bucketArn));
    }
    return patternOf(arn.substring(bucketArn.length() + 1));
  }

  /** Two operators would both have to hold. */
  private static List<KeyPattern> prefixesOf(JsonValue condition) {
    offerOnly("Condition", condition.fields().keySet(), "StringEquals", "StringLike");
    if (condition.fields().size() > 1) {
      throw notOffered("a Condition with two operators");
    }
    JsonValue operator = List.copyOf(condition.fields().values()).getFirst();
    offerOnly("key of a Condition", operator.fields().keySet(), "s3:prefix");
    boolean isExact = operator.name().equals("StringEquals");
    return textsOf(operator.require("s3:prefix")).stream()
        .map(text -> isExact && !text.contains("${") ? new KeyPattern(text, false) : patternOf(text)).toList();
  }

  private static KeyPattern patternOf(String pattern) {
    boolean isPrefix = pattern.endsWith("*");
    String text = isPrefix ? pattern.substring(0, pattern.length() - 1) : pattern;
    if (text.contains("*") || text.contains("?") || text.contains("${")) {
      throw notOffered("the pattern %s, which has a variable, or a wildcard before its end".formatted(pattern));
    }
    return new KeyPattern(text, isPrefix);
  }

  private static List<String> textsOf(JsonValue value) {
    return value.oneOrMore().stream().map(JsonValue::text).toList();
  }

  private static void offerOnly(String what, Collection<String> given, String... offered) {
    for (String each : given) {
      if (!List.of(offered).contains(each)) {
        throw notOffered("the %s %s".formatted(what, each));
      }
    }
  }

  private static S3Exception notOffered(String what) {
    return S3Error.NOT_IMPLEMENTED.because(("Flotilla cannot obey %s. A policy may only allow everybody s3:GetObject, "
        + "s3:ListBucket and s3:GetBucketLocation").formatted(what));
  }
}
