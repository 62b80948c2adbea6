package io.flotilla.scenarios.manual;

import java.net.URI;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;

/**
 * A block of Java in a page. It has either statements or members of a class, and may begin with imports.
 *
 * @param page the name of the page's file
 * @param line that of the opening fence
 */
record JavaBlock(String page, long line, String code) {
  private static final Pattern FENCED = Pattern.compile("^ *``` *java\\b.*?\\n(.*?)^ *```", Pattern.MULTILINE | Pattern.DOTALL);
  private static final Pattern IMPORT = Pattern.compile("^ *import .*\\n", Pattern.MULTILINE);
  private static final Pattern MEMBER = Pattern.compile("\\s*(@|(public|private|static|class|record|interface|enum)\\b)");
  private static final String CONTEXT_CLASS = "abstract class Page";

  static List<JavaBlock> allIn(String page, String text) {
    return FENCED.matcher(text).results()
        .map(found -> new JavaBlock(page, text.substring(0, found.start()).lines().count() + 1, found.group(1))).toList();
  }

  /** Returns the context with this block at the end of its class {@code Page}, which gets a name of its own. */
  JavaFileObject within(String context) {
    String name = (page + "_" + line).replaceAll("\\W", "_");
    String imports = String.join("", IMPORT.matcher(code).results().map(MatchResult::group).toList());
    String rest = IMPORT.matcher(code).replaceAll("");
    String members = MEMBER.matcher(rest).lookingAt() ? rest : "void block() throws Exception {\n" + rest + "}\n";
    String start = context.substring(0, context.lastIndexOf('}')).replace(CONTEXT_CLASS, imports + "abstract class " + name);
    return SimpleJavaFileObject.forSource(URI.create("block:/" + page + ":" + line), start + members + "}\n");
  }
}
