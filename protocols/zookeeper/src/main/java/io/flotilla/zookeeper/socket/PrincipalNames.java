package io.flotilla.zookeeper.socket;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Maps a Kerberos principal to its id in the scheme {@code sasl}, as ZooKeeper does. The first rule that applies gives a short name,
 * and the principal's host and realm follow it.
 *
 * @param ownRealm that of the node's principal. The rule {@code DEFAULT} applies only to it
 */
public record PrincipalNames(List<Rule> rules, String ownRealm, boolean removesHost, boolean removesRealm) {
  /** A backslash escapes a slash or an at sign. Such a name could pass for another principal, so it is refused. */
  private static final Pattern PRINCIPAL = Pattern.compile("([^/@\\\\]+)(?:/([^/@\\\\]+))?@([^/@\\\\]+)");
  /** As in ZooKeeper, rules need no space between them. */
  private static final Pattern RULE = Pattern.compile(
      "\\s*(?:DEFAULT|RULE:\\[([0-9]{1,9}):([^]]*)](?:\\(([^)]*)\\))?(?:s/([^/]*)/([^/]*)/(g)?)?)(?:\\s+|$|(?=DEFAULT|RULE:))");
  private static final Pattern PARAMETER = Pattern.compile("\\$([0-9]{0,9})");
  private static final Pattern SHORT_NAME = Pattern.compile("[^/@]+");

  public sealed interface Rule {}

  record OfOwnRealm() implements Rule {}

  /** In {@code format}, $0 is the realm, and $1 and $2 are the principal's components. The result must match {@code filter}. */
  record Translation(int components, String format, Pattern filter, Optional<Substitution> substitution) implements Rule {}

  record Substitution(Pattern from, String to, boolean repeats) {
    String applyTo(String text) {
      return repeats ? from.matcher(text).replaceAll(to) : from.matcher(text).replaceFirst(to);
    }
  }

  /** Throws an {@link IllegalArgumentException} that names the setting and the rule. */
  public static List<Rule> rulesIn(String setting, String text) {
    List<Rule> rules = new ArrayList<>();
    Matcher rule = RULE.matcher(text);
    for (int start = 0; start < text.length(); start = rule.end()) {
      String place = "%s, rule %d: ".formatted(setting, rules.size() + 1);
      if (!rule.region(start, text.length()).lookingAt()) {
        throw new IllegalArgumentException(place + "must be DEFAULT, or like RULE:[2:$1@$0](hbase@EXAMPLE.COM)s/@.*//");
      }
      try {
        rules.add(rule.group(1) == null ? new OfOwnRealm() : translationOf(rule));
      } catch (IllegalArgumentException | IndexOutOfBoundsException wrong) {
        throw new IllegalArgumentException(place + wrong.getMessage().lines().findFirst().orElseThrow(), wrong);
      }
    }
    return List.copyOf(rules);
  }

  /** Tries the format and the replacement. Otherwise a mistake in them would show only at a login. */
  private static Rule translationOf(Matcher rule) {
    int components = Integer.parseInt(rule.group(1));
    var _ = fill(rule.group(2), Collections.nCopies(components + 1, ""));
    Optional<Substitution> substitution = Optional.ofNullable(rule.group(4))
        .map(from -> new Substitution(Pattern.compile(from), rule.group(5), rule.group(6) != null));
    substitution.ifPresent(given -> new Substitution(Pattern.compile("|" + given.from()), given.to(), false).applyTo(""));
    return new Translation(components, rule.group(2), Pattern.compile(Objects.requireNonNullElse(rule.group(3), ".*")), substitution);
  }

  private static String fill(String format, List<String> parameters) {
    return PARAMETER.matcher(format).replaceAll(found -> {
      if (found.group(1).isEmpty() || Integer.parseInt(found.group(1)) >= parameters.size()) {
        throw new IllegalArgumentException("its format must use only $0 to $" + (parameters.size() - 1));
      }
      return Matcher.quoteReplacement(parameters.get(Integer.parseInt(found.group(1))));
    });
  }

  /** Empty if no rule applies, or if the first one that does leaves a host or a realm in the short name. */
  public Optional<String> nameOf(String principal) {
    Matcher parts = PRINCIPAL.matcher(principal);
    if (!parts.matches()) {
      return Optional.empty();
    }
    String realm = parts.group(3);
    Optional<String> host = Optional.ofNullable(parts.group(2));
    List<String> parameters = Stream.concat(Stream.of(realm, parts.group(1)), host.stream()).toList();
    String suffix = (removesHost || host.isEmpty() ? "" : "/" + host.get()) + (removesRealm ? "" : "@" + realm);
    return rules.stream().flatMap(rule -> shortNameBy(rule, parameters).stream()).findFirst()
        .filter(SHORT_NAME.asMatchPredicate()).map(name -> name + suffix);
  }

  private Optional<String> shortNameBy(Rule rule, List<String> parameters) {
    return switch (rule) {
      case OfOwnRealm _ -> parameters.getFirst().equals(ownRealm) ? Optional.of(parameters.get(1)) : Optional.empty();
      case Translation other when other.components() != parameters.size() - 1 -> Optional.empty();
      case Translation(_, var format, var filter, var substitution) -> Optional.of(fill(format, parameters))
          .filter(filter.asMatchPredicate()).map(base -> substitution.map(given -> given.applyTo(base)).orElse(base));
    };
  }
}
