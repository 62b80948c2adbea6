package io.flotilla.signer;

import io.flotilla.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads and writes AWS's credentials file: a line {@code [profile]}, followed by lines {@code name = value}. */
public final class CredentialsFile {
  private static final String ID = "aws_access_key_id";
  private static final String SECRET = "aws_secret_access_key";
  private static final String TOKEN = "aws_session_token";
  private static final Pattern COMMENT = Pattern.compile("(^|\\s)[#;].*");

  private CredentialsFile() {}

  /** The text of a file whose default profile has this key. */
  public static String textOf(ClientKey key) {
    return "[default]\n%s = %s\n%s = %s\n".formatted(ID, key.id(), SECRET, key.secret());
  }

  public static ClientKey read(Path file, String profile) throws IOException {
    return parse(file.toString(), TextFile.read(file), profile);
  }

  /** An error never quotes the text, because any line may contain a secret. */
  static ClientKey parse(String source, String text, String profile) throws IOException {
    Map<String, String> settings = settingsOf(source, text.lines().toList(), profile);
    for (String name : List.of(ID, SECRET)) {
      if (settings.getOrDefault(name, "").isEmpty()) {
        throw new IOException("%s: must have a value for %s in the profile [%s]".formatted(source, name, profile));
      }
    }
    Optional<String> token = Optional.ofNullable(settings.get(TOKEN)).filter(value -> !value.isEmpty());
    return ClientKey.checked(source, settings.get(ID), settings.get(SECRET), token);
  }

  private static Map<String, String> settingsOf(String source, List<String> lines, String profile) throws IOException {
    Map<String, String> settings = new HashMap<>();
    boolean isInProfile = false;
    for (int i = 0; i < lines.size(); i++) {
      String line = COMMENT.matcher(lines.get(i)).replaceFirst("").strip();
      if (line.startsWith("[") && line.endsWith("]")) {
        isInProfile = line.substring(1, line.length() - 1).strip().equals(profile);
      } else if (isInProfile && !line.isEmpty()) {
        String[] nameAndValue = line.split("=", 2);
        if (nameAndValue.length < 2) {
          throw new IOException("%s, line %s: must be [profile] or name = value".formatted(source, i + 1));
        }
        settings.put(nameAndValue[0].strip().toLowerCase(Locale.ROOT), nameAndValue[1].strip());
      }
    }
    return settings;
  }
}
