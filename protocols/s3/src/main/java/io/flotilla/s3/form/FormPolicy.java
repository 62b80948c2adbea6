package io.flotilla.s3.form;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.s3.wire.Digits;
import io.flotilla.s3.wire.IsoTimes;
import io.flotilla.s3.wire.JsonValue;
import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The signed document that says what a form may contain. Each field needs a condition, so a browser can add none. */
public record FormPolicy(Instant expiration, List<FieldCondition> conditions, long minBytes, long maxBytes) {
  private static final S3Error MALFORMED = S3Error.INVALID_POLICY_DOCUMENT;
  private static final Set<String> NEED_NO_CONDITION = Set.of("policy", "x-amz-signature");

  record FieldCondition(String field, boolean isPrefix, String text) {
    /** Browsers obey the last type of a list, so each one must match. */
    boolean holdsFor(String value) {
      List<String> items = field.equals("content-type") ? List.of(value.split(",", -1)) : List.of(value);
      return isPrefix
          ? items.stream().allMatch(item -> (items.size() > 1 ? item.strip() : item).startsWith(text))
          : value.equals(text);
    }
  }

  public static FormPolicy parse(String base64) {
    JsonValue policy = JsonValue.parse(decode(base64), MALFORMED);
    if (!Set.of("expiration", "conditions").containsAll(policy.fields().keySet())) {
      throw MALFORMED.forValue("fields of the policy", policy.fields().keySet(), "expiration and conditions");
    }
    String expiration = policy.require("expiration").text();
    FormPolicy read = new FormPolicy(IsoTimes.parse(expiration).orElseThrow(() ->
        MALFORMED.forValue("expiration", expiration, "a time such as 2027-01-01T12:00:00.000Z")), List.of(), 0,
            Long.MAX_VALUE);
    for (JsonValue condition : policy.require("conditions").items()) {
      read = condition.isObject() ? read.withEquality(condition.fields())
          : read.with(condition.items().stream().map(JsonValue::text).toList());
    }
    return read;
  }

  private static String decode(String base64) {
    try {
      return new String(Base64.getDecoder().decode(base64.replaceAll("\\s", "")), UTF_8);
    } catch (IllegalArgumentException _) {
      throw MALFORMED.because("The field policy must be Base64");
    }
  }

  private FormPolicy withEquality(Map<String, JsonValue> pair) {
    if (pair.size() != 1) {
      throw MALFORMED.because("A condition that is an object must have exactly one field");
    }
    JsonValue only = List.copyOf(pair.values()).getFirst();
    return with(List.of("eq", "$" + only.name(), only.text()));
  }

  private FormPolicy with(List<String> words) {
    String operator = words.size() == 3 ? words.getFirst().toLowerCase(Locale.ROOT) : "";
    if (operator.equals("content-length-range")) {
      return new FormPolicy(expiration, conditions, Math.max(minBytes, sizeOf(words.get(1))),
          Math.min(maxBytes, sizeOf(words.get(2))));
    }
    if (!Set.of("eq", "starts-with").contains(operator) || !words.get(1).startsWith("$")) {
      throw MALFORMED.forValue("condition", words, "[eq or starts-with, $field, text] or [content-length-range, min, max]");
    }
    FieldCondition added = new FieldCondition(words.get(1).substring(1).toLowerCase(Locale.ROOT),
        !operator.equals("eq"), words.get(2));
    return new FormPolicy(expiration, Stream.concat(conditions.stream(), Stream.of(added)).toList(), minBytes, maxBytes);
  }

  private static long sizeOf(String text) {
    long bytes = Digits.parse(text);
    if (bytes == Digits.MALFORMED) {
      throw MALFORMED.forValue("bound of content-length-range", text, "a whole number that is not negative");
    }
    return bytes;
  }

  /** {@code fields} includes the bucket. A missing field counts as empty. */
  public void check(Map<String, String> fields, Instant now) {
    if (now.isAfter(expiration)) {
      throw refusal("Policy expired");
    }
    for (FieldCondition condition : conditions) {
      if (!condition.holdsFor(fields.getOrDefault(condition.field, ""))) {
        throw refusal("Policy Condition failed: [\"%s\", \"$%s\", \"%s\"]"
            .formatted(condition.isPrefix ? "starts-with" : "eq", condition.field, condition.text))
            .loggedAs("The field %s does not meet the form's policy".formatted(condition.field));
      }
    }
    Set<String> covered = conditions.stream().map(FieldCondition::field).collect(Collectors.toSet());
    List<String> extra = fields.keySet().stream()
        .filter(name -> !covered.contains(name) && !NEED_NO_CONDITION.contains(name) && !name.startsWith("x-ignore-"))
        .toList();
    if (!extra.isEmpty()) {
      throw refusal("Extra input fields: " + String.join(", ", extra));
    }
  }

  /** Libraries for uploads look for AWS's words, such as "Policy expired". */
  private static S3Exception refusal(String reason) {
    return S3Error.ACCESS_DENIED.because("Invalid according to Policy: " + reason);
  }
}
