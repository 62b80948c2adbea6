package io.flotilla.http.jobs;

import io.flotilla.http.Caller;
import io.flotilla.http.RequiredPermission;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.TablePlace;
import io.flotilla.s3.S3Permissions;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The permissions that a job needs beyond its route's. Each {@code checkX} method refuses the request if one is missing. */
final class JobAccess {
  /** The coordinator's node matches the inputs of a job. More of these could keep it busy for hours. */
  private static final int MAX_INPUTS = 100;
  private static final int MAX_WILDCARDS = 3;
  private static final int MAX_COMMAS = 20;

  private JobAccess() {}

  /** A jar or a script can read all files of the node. */
  private static void checkCode(Caller caller, JobSpec job) {
    if (job.runsUserCode()) {
      caller.check(job.jar().isPresent() ? "jar" : "mapper", RequiredPermission.ADMIN);
    }
  }

  /** A job's status names its files and objects, and can quote their records. */
  static boolean maySee(Caller caller, JobSpec job) {
    return caller.permissions().admin() || (!job.runsUserCode() && (!caller.isAnonymous() || usesOnlyKeys(job)));
  }

  static void checkVisible(Caller caller, JobSpec job) {
    checkCode(caller, job);
    if (!usesOnlyKeys(job)) {
      caller.checkHasToken("a job on files or objects");
    }
  }

  private static boolean usesOnlyKeys(JobSpec job) {
    return Stream.concat(job.input().stream(), Stream.of(job.output()))
        .allMatch(data -> data.startsWith(JobSpec.STORE) || TablePlace.of(data).isPresent());
  }

  static void checkJob(Caller caller, JobSpec job, List<Path> folders) {
    checkCode(caller, job);
    // An endless regular expression could otherwise hold all slots for days.
    job.options().taskTimeout().ifPresent(_ -> caller.check("taskTimeoutSeconds", RequiredPermission.ADMIN));
    if (job.input().size() > MAX_INPUTS || job.input().stream().anyMatch(input -> count(input, "*{") > MAX_WILDCARDS || count(input, ",") > MAX_COMMAS)) {
      caller.check("over %d inputs, or one with over %d of * and { or over %d commas".formatted(MAX_INPUTS, MAX_WILDCARDS, MAX_COMMAS), RequiredPermission.ADMIN);
    }
    job.input().forEach(input -> checkJobData(caller, "input", input, false, folders));
    checkJobData(caller, "output", job.output(), true, folders);
  }

  private static long count(String text, String characters) {
    return text.chars().filter(character -> characters.indexOf(character) >= 0).count();
  }

  static void checkJobData(Caller caller, String place, String data, boolean writes, List<Path> folders) {
    Optional<TablePlace> table = TablePlace.of(data);
    Optional<ObjectPlace> objects = ObjectPlace.of(data);
    if (objects.isPresent()) {
      checkObjects(caller, place, objects.get(), writes);
    } else if (table.isPresent()) {
      caller.checkKey(place, table.get().keyPrefix(), writes);
    } else if (data.startsWith(JobSpec.STORE)) {
      caller.checkKey(place, data.substring(JobSpec.STORE.length()), writes);
    } else if (data.contains("..") || folders.stream().noneMatch(Path.of(data)::startsWith)) {
      caller.check("%s '%s' contains '..' or is not within flotilla.mapreduce.folders".formatted(place, data), RequiredPermission.ADMIN);
    } else {
      caller.checkHasToken("%s '%s' is a path of the node's file system".formatted(place, data));
    }
  }

  private static void checkObjects(Caller caller, String place, ObjectPlace objects, boolean writes) {
    S3Permissions permissions = new S3Permissions(caller.permissions());
    ObjectPlace prefix = writes ? objects.asFolder() : objects.beforeWildcards();
    if (!(writes ? permissions.mayWrite(prefix.bucket(), prefix.key()) : permissions.mayRead(prefix.bucket(), prefix.key()))) {
      throw caller.forbidden(place, "%s for '%s'".formatted(writes ? "write" : "read", prefix));
    }
  }
}
