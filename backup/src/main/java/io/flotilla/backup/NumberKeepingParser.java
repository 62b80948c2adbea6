package io.flotilla.backup;

import java.util.HashMap;
import java.util.Map;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.util.JsonParserDelegate;

/** Keeps the numbers of the outermost object as they are written. A tree has only their values, and prints 1e3 as 1E+3. */
final class NumberKeepingParser extends JsonParserDelegate {
  private final Map<String, String> numberTexts = new HashMap<>();

  NumberKeepingParser(JsonParser parser) {
    super(parser);
  }

  @Override
  public JsonToken nextToken() {
    JsonToken token = super.nextToken();
    if (token != null && token.isNumeric() && streamReadContext().getNestingDepth() == 1) {
      numberTexts.put(currentName(), getString());
    }
    return token;
  }

  /** By the name of the field. */
  Map<String, String> numberTexts() {
    return numberTexts;
  }
}
