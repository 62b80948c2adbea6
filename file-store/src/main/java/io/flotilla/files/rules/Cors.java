package io.flotilla.files.rules;

import io.flotilla.codec.Since;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Tells browsers which pages of other origins may use a bucket. It permits no request by itself. */
@Since(3)
public record Cors(List<CorsRule> rules) implements BucketSetting {
  /** An origin or an allowed header may contain one {@code *}, which stands for any text. */
  @Since(3)
  public record CorsRule(Optional<String> id, List<String> origins, List<String> methods, List<String> allowedHeaders,
      List<String> exposedHeaders, Optional<Integer> maxAgeSeconds) {
    private boolean allows(String origin, String method, List<String> headers) {
      return methods.contains(method) && matchesAny(origins, origin)
          && headers.stream().allMatch(header -> matchesAny(allowedHeaders, header));
    }
  }

  /** The first rule that allows all of the request. */
  public Optional<CorsRule> ruleFor(String origin, String method, List<String> headers) {
    return rules.stream().filter(rule -> rule.allows(origin, method, headers)).findFirst();
  }

  private static boolean matchesAny(List<String> patterns, String text) {
    String lower = text.toLowerCase(Locale.ROOT);
    return patterns.stream().anyMatch(pattern -> matches(pattern.toLowerCase(Locale.ROOT), lower));
  }

  private static boolean matches(String pattern, String text) {
    int star = pattern.indexOf('*');
    if (star < 0) {
      return pattern.equals(text);
    }
    return text.startsWith(pattern.substring(0, star)) && text.substring(star).endsWith(pattern.substring(star + 1));
  }
}
