package io.flotilla.cli.table;

import static io.flotilla.cli.common.Json.JSON;

import io.flotilla.text.Printable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * A family as the command line writes it, such as {@code page:versions=3,max-age=30d}. The node checks the name and the
 * bounds.
 *
 * @param rules as in the REST API
 */
record FamilyOption(String name, JsonNode rules) {
  static final class Converter implements ITypeConverter<FamilyOption> {
    @Override
    public FamilyOption convert(String text) {
      String[] nameAndRules = text.split(":", 2);
      ObjectNode rules = JSON.createObjectNode();
      for (String rule : nameAndRules.length == 1 ? new String[0] : nameAndRules[1].split(",", -1)) {
        String value = rule.substring(rule.indexOf('=') + 1);
        if (rule.matches("versions=[0-9]{1,9}") && !rules.has("versions")) {
          rules.put("versions", Integer.parseInt(value));
        } else if (rule.matches("max-age=.+") && !rules.has("maxAge")) {
          rules.put("maxAge", value);
        } else {
          throw new TypeConversionException("'%s': the rules must be versions=N and max-age=TIME, each at most once"
              .formatted(Printable.line(text)));
        }
      }
      return new FamilyOption(nameAndRules[0], rules);
    }
  }

  /** The text that {@link Converter} reads. */
  String text() {
    return name + ":" + rulesText();
  }

  String rulesText() {
    return "versions=" + rules.path("versions").asInt(1)
        + (rules.hasNonNull("maxAge") ? ",max-age=" + rules.path("maxAge").asString() : "");
  }
}
