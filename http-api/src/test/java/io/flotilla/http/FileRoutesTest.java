package io.flotilla.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The refusals of the file store's routes. {@code ServicesConsoleTest} has their answers, from real nodes. */
class FileRoutesTest {
  @AutoClose
  private static final TestServer SERVER = new TestServer("");

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      files                           | 404 | flotilla.files.enabled = on
      files/buckets/b                 | 404 | flotilla up --files
      files/buckets/b%2Fc             | 400 | bucket: must be a name without a slash
      files/buckets/b?limit=1001      | 400 | query parameter limit
      files/buckets/b?prefix=LONG     | 400 | prefix: must have at most 1024 bytes
      files/buckets/b/object          | 400 | key: must be given
      files/buckets/b/object?key=a%00 | 400 | query parameter key
      files/buckets/b/versions        | 400 | key: must be given
      files/buckets/b/versions?key=k&limit=101 | 400 | query parameter limit
      files/buckets/b/versions?key=k&after=x   | 400 | after: must be a version id
      files/buckets/b/object?key=k&version=1   | 400 | version: must be a version id
      files/buckets/b/content?key=k&version=   | 400 | query parameter version
      """)
  void aRefusalSaysWhatToChange(String path, int status, String detail) {
    HttpResponse<String> answer = SERVER.get("/v1/" + path.replace("LONG", "k".repeat(1025)));

    assertThat(answer.statusCode()).isEqualTo(status);
    assertThat(answer.body()).contains(detail);
  }
}
