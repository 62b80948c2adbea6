package io.flotilla.s3.form;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.s3.wire.S3Error;
import io.flotilla.s3.wire.S3Exception;
import io.flotilla.text.Utf8;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads a body of the type {@code multipart/form-data} (RFC 7578) as it arrives: first the fields, and then the file. Every
 * fault of the client is an {@link S3Exception}.
 */
public final class FormReader {
  /** For the fields before the file with their headers, and again for those after it. */
  public static final int MAX_FIELD_BYTES = 20 << 10;

  private static final int MAX_TYPE_LENGTH = 256;
  private static final String FILE = "file";
  private static final Pattern TYPE =
      Pattern.compile("(?i)multipart/form-data\\s*;(?:.*;)?\\s*boundary=(?:\"([^\"]{1,70})\"|([^\";\\s]{1,70}))\\s*(?:;.*)?");
  private static final Pattern DISPOSITION =
      Pattern.compile("(?im)^content-disposition:\\s*form-data\\s*(;.*)$", Pattern.UNIX_LINES);
  private static final Pattern PARAMETER = Pattern.compile("\\G\\s*;\\s*([\\w*]+)=(?:\"([^\"]*)\"|([^\";\\s]*))");

  /** The names of {@code fields} are in lower case. {@code fileName} is without folders. */
  public record Form(SortedMap<String, String> fields, String fileName) {}

  private final Delimited body;
  private final byte[] boundary;
  private int fieldBytes;

  public FormReader(InputStream in, String contentType) {
    Matcher type = TYPE.matcher(contentType);
    if (contentType.length() > MAX_TYPE_LENGTH || !type.matches()) {
      throw S3Error.MALFORMED_POST_REQUEST.forValue("Content-Type", contentType, "multipart/form-data with a boundary");
    }
    body = new Delimited(in);
    boundary = ("\r\n--" + Objects.requireNonNullElse(type.group(1), type.group(2))).getBytes(ISO_8859_1);
  }

  /** Reads up to the first byte of the file. */
  public Form readFields() {
    var _ = textUpTo(Arrays.copyOfRange(boundary, 2, boundary.length));
    SortedMap<String, String> fields = new TreeMap<>();
    for (Optional<Map<String, String>> part = nextPart(); part.isPresent(); part = nextPart()) {
      String name = nameOf(part.get());
      if (name.equals(FILE)) {
        String path = part.get().getOrDefault("filename", "");
        return new Form(fields, path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1));
      }
      if (fields.put(name, textUpTo(boundary)) != null) {
        throw S3Error.INVALID_ARGUMENT.because("The form must have the field %s only once".formatted(name))
            .with("ArgumentName", name);
      }
    }
    throw S3Error.INVALID_ARGUMENT.because("The form must have a field with the name file").with("ArgumentName", FILE);
  }

  /** Call this after {@link #readFields}. */
  public InputStream file() {
    return body.upTo(boundary);
  }

  /** Call this when the file is read. Returns the names of the fields after it. */
  public List<String> readRest() {
    fieldBytes = 0;
    List<String> names = new ArrayList<>();
    for (Optional<Map<String, String>> part = nextPart(); part.isPresent(); part = nextPart()) {
      names.add(nameOf(part.get()));
      var _ = textUpTo(boundary);
    }
    body.skipRest(MAX_FIELD_BYTES);
    return names;
  }

  /** The parameters of the next part's disposition. Empty after the last boundary. */
  private Optional<Map<String, String>> nextPart() {
    if (body.skipIfNext("--".getBytes(ISO_8859_1))) {
      return Optional.empty();
    }
    Matcher disposition = DISPOSITION.matcher(textUpTo("\r\n\r\n".getBytes(ISO_8859_1)));
    Map<String, String> parameters = new HashMap<>();
    for (Matcher next = PARAMETER.matcher(disposition.find() ? disposition.group(1) : ""); next.find(); ) {
      parameters.put(next.group(1).toLowerCase(Locale.ROOT), Objects.requireNonNullElse(next.group(2), next.group(3)));
    }
    return Optional.of(parameters);
  }

  private static String nameOf(Map<String, String> disposition) {
    if (!disposition.containsKey("name")) {
      throw S3Error.MALFORMED_POST_REQUEST.because("Each part of the form must have a Content-Disposition with a name");
    }
    return disposition.get("name").toLowerCase(Locale.ROOT);
  }

  private String textUpTo(byte[] end) {
    byte[] bytes = body.readUpTo(end, MAX_FIELD_BYTES + 1);
    fieldBytes += bytes.length + end.length;
    if (fieldBytes > MAX_FIELD_BYTES) {
      throw S3Error.MAX_POST_PRE_DATA_LENGTH_EXCEEDED.because(
          "The fields before the file, and those after it, must have at most %d bytes".formatted(MAX_FIELD_BYTES));
    }
    if (Utf8.firstMalformed(bytes, 0, bytes.length) < bytes.length) {
      throw S3Error.MALFORMED_POST_REQUEST.because("The form must be UTF-8. Give its page or its element that charset");
    }
    return new String(bytes, UTF_8);
  }
}
