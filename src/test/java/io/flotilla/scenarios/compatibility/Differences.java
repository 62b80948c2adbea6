package io.flotilla.scenarios.compatibility;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** Compares today's answer with a recorded one. Every recorded field must stay, and new fields may appear. */
final class Differences {
  private final Collection<String> varying;
  private final List<String> found = new ArrayList<>();

  private Differences(Collection<String> varying) {
    this.varying = varying;
  }

  /**
   * Within the {@code varying} fields, only types count. There a value may also be null, and a list may have any
   * length.
   */
  static List<String> between(JsonNode recorded, JsonNode today, Collection<String> varying) {
    Differences differences = new Differences(varying);
    differences.compare("", recorded, today, false);
    return differences.found;
  }

  private void compare(String path, JsonNode recorded, JsonNode today, boolean varies) {
    if (today.isMissingNode()) {
      found.add(path + " is missing");
    } else if (recorded.isObject() && today.isObject()) {
      recorded.properties().forEach(field -> compare(path + "/" + field.getKey(), field.getValue(),
          today.path(field.getKey()), varies || varying.contains(field.getKey())));
    } else if (recorded.isArray() && today.isArray() && (varies || recorded.size() == today.size())) {
      for (int i = 0; i < today.size() && !recorded.isEmpty(); i++) {
        compare(path + "/" + i, recorded.get(varies ? 0 : i), today.get(i), varies);
      }
    } else if (varies ? !haveOneType(recorded, today) : !recorded.equals(today) && !addsParameters(path, recorded, today)) {
      found.add("%s was %s, and is %s".formatted(path, recorded, today));
    }
  }

  /** The parameters of a challenge, such as its realm, are fields too (RFC 9110 §11.3). */
  private static boolean addsParameters(String path, JsonNode recorded, JsonNode today) {
    return path.equals("/headers/WWW-Authenticate") && today.asString().matches(Pattern.quote(recorded.asString()) + ",? \\w+=.*");
  }

  private static boolean haveOneType(JsonNode recorded, JsonNode today) {
    return recorded.isNull() || today.isNull() || recorded.getNodeType() == today.getNodeType();
  }
}
