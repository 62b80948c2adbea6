package io.flotilla.http.jobs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.flotilla.cluster.access.Permissions;
import io.flotilla.http.Caller;
import io.flotilla.mapreduce.job.JobSpec;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JobAccessTest {
  /** The empty prefix gives all keys of the key-value store, but no objects. */
  private static final Caller ANNA =
      new Caller("anna", "", new Permissions(List.of("s3://b/in/"), List.of("", "s3://b/out/"), false, true, false), Optional::empty);

  @ParameterizedTest
  @CsvSource({"s3://b/in/*.txt, s3://b/out", "s3://b/out/old/*, s3://b/out/new/"})
  void aJobMayUseTheObjectsOfItsName(String input, String output) {
    assertThatCode(() -> check(input, output)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "s3://b/in*/a    | s3://b/out   | input: anna lacks the permission read for 's3://b/in'",
      "s3://b/{in,x}/a | s3://b/out   | input: anna lacks the permission read for 's3://b/'",
      "s3://c/in/a     | s3://b/out   | input: anna lacks the permission read for 's3://c/in/a'",
      "s3://b/in/a     | s3://b/in/x  | output: anna lacks the permission write for 's3://b/in/x/'",
      "s3://b/in/a     | s3://b/outer | output: anna lacks the permission write for 's3://b/outer/'"})
  void aMissingPermissionIsNamed(String input, String output, String message) {
    assertThatThrownBy(() -> check(input, output)).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"stream, mapper, \"cat\"", "sort, taskTimeoutSeconds, 5"})
  void scriptsAndTimeoutsNeedAdmin(String job, String field, String value) {
    JobSpec spec = JobParser.parse("{\"job\":\"%s\",\"input\":[\"kv:a\"],\"output\":\"kv:b\",\"%s\":%s}".formatted(job, field, value).getBytes(UTF_8));
    assertThatThrownBy(() -> JobAccess.checkJob(ANNA, spec, List.of())).hasMessageContainingAll(field, "admin");
  }

  private static void check(String input, String output) {
    JobAccess.checkJob(ANNA, new JobSpec("sort", List.of(input), output, 0, new TreeMap<>(), Optional.empty()), List.of());
  }
}
