package io.flotilla.backup;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.util.JsonParserDelegate;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;

/** Keeps the numbers of the outermost object as they are written. A tree has only their values, and prints 1e3 as 1E+3. */
final class NumberKeepingParser extends JsonParserDelegate {
  private final Map<String, String> numberTexts = new HashMap<>();

  NumberKeepingParser(JsonParser parser) {
    super(parser);
  }

  @Override
  public JsonToken nextToken() throws IOException {
    JsonToken token = super.nextToken();
    if (token != null && token.isNumeric() && getParsingContext().getNestingDepth() == 1) {
      numberTexts.put(currentName(), getText());
    }
    return token;
  }

  /** By the name of the field. */
  Map<String, String> numberTexts() {
    return numberTexts;
  }
}
