package io.flotilla.mapreduce.io;

import io.flotilla.codec.Level;
import io.flotilla.kv.KeySizes;
import io.flotilla.mapreduce.job.GlobLimits;
import io.flotilla.mapreduce.job.InputSplit;
import io.flotilla.mapreduce.job.JobOptions;
import io.flotilla.mapreduce.job.JobPlan;
import io.flotilla.mapreduce.job.JobPlanner;
import io.flotilla.mapreduce.job.JobProbe;
import io.flotilla.mapreduce.job.JobRefusedException;
import io.flotilla.mapreduce.job.JobSpec;
import io.flotilla.mapreduce.job.MapReduceSettings;
import io.flotilla.mapreduce.job.ObjectPlace;
import io.flotilla.mapreduce.job.TablePlace;
import io.flotilla.mapreduce.objects.JobObjects;
import io.flotilla.mapreduce.objects.NodeObjects;
import io.flotilla.mapreduce.objects.ObjectException;
import io.flotilla.text.FileKind;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Plans jobs, and creates, commits or deletes their output. Input and output are files that all nodes can access, records of the store
 * ({@code kv:PREFIX}), objects ({@link ObjectPlace}), or tables ({@link TablePlace}).
 */
public final class FileJobPlanner implements JobPlanner {
  private static final Logger LOG = LoggerFactory.getLogger(FileJobPlanner.class);

  private final MapReduceSettings settings;
  private final JobProbe probe;
  private final Optional<RecordStore> store;
  private final KeySizes sizes;
  private final JobObjects objects;
  private final IntSupplier level;
  private final Semaphore largePlanning = new Semaphore(1, true);

  /** Creates a planner for jobs without objects. */
  public FileJobPlanner(MapReduceSettings settings, JobProbe probe, Optional<RecordStore> store, KeySizes sizes) {
    this(settings, probe, store, sizes, NodeObjects.OFF, () -> Level.HIGHEST);
  }

  /**
   * Creates a planner.
   *
   * @param probe provides the properties of the jobs' classes
   * @param store for {@code kv:PREFIX}
   * @param sizes the sizes of the store's records
   * @param level of this node's data folder
   */
  public FileJobPlanner(MapReduceSettings settings, JobProbe probe, Optional<RecordStore> store, KeySizes sizes, JobObjects objects,
      IntSupplier level) {
    this.level = level;
    this.settings = settings;
    this.probe = probe;
    this.store = store;
    this.sizes = sizes;
    this.objects = objects;
  }

  @Override
  public JobPlan plan(JobSpec spec, int slots) throws JobRefusedException {
    try (InputTally tally = new InputTally(largePlanning)) {
      checkOptions(spec);
      checkInputs(spec);
      int reducers = reducers(spec, slots);
      JobProbe.Traits traits = probe.traits(spec);
      Decoding.check(spec, traits);
      outputOf(spec).requireAvailable();
      Leftovers leftovers = new Leftovers();
      List<InputSplit> splits = splits(spec, traits, slots, leftovers, tally);
      ObjectSplits inObjects = objectSplits(spec, traits, Math.max(1, slots), leftovers, tally);
      List<InputSplit> all = concat(splits, inObjects.byNodes());
      PlanLimits.checkTasks(all.size(), reducers);
      JobPlan plan = new JobPlan(leftovers.countedIn(all), reducers,
          traits.totalOrder() ? Boundaries.of(probe, spec, concat(splits, inObjects.asFiles()), reducers) : List.of());
      PlanLimits.checkNames(plan);
      return plan;
    } catch (ObjectException e) {
      throw JobRefusedException.invalid(e.getMessage());
    } catch (IOException | UncheckedIOException e) {
      throw JobRefusedException.invalid("the job cannot be planned: " + e.getMessage());
    }
  }

  @Override
  public void prepareOutput(String jobId, JobSpec spec) throws JobRefusedException {
    try {
      outputOf(spec).prepare(jobId);
    } catch (IOException e) {
      throw unwritable(spec, e);
    }
  }

  @Override
  public void commitOutput(String jobId, JobSpec spec) throws JobRefusedException {
    try {
      outputOf(spec).commit(jobId);
    } catch (IOException e) {
      throw unwritable(spec, e);
    }
  }

  @Override
  public void abortOutput(String jobId, JobSpec spec) {
    try {
      outputOf(spec).abort(jobId);
    } catch (IOException | JobRefusedException e) {
      LOG.warn("Cannot remove the output of job {} in {}", jobId, spec.output(), e);
    }
  }

  private static JobRefusedException unwritable(JobSpec spec, IOException failure) {
    return JobRefusedException.invalid(failure instanceof ObjectException ? failure.getMessage()
        : "the output %s cannot be written: %s".formatted(spec.output(), failure));
  }

  private void checkOptions(JobSpec spec) throws JobRefusedException {
    JobOptions options = spec.options();
    // Before 1.4.0, a node took options for parameters, and stored such a job without checking a permission for them.
    boolean isUnchecked = options.isStreaming() ? !spec.job().equals(JobOptions.STORED_STREAM) : spec.jar().isEmpty() && !options.files().isEmpty();
    Optional<String> obstacle = isUnchecked ? Optional.of("an older version has accepted the job without checking its options; submit it again")
        : options.obstacleAt(level.getAsInt());
    if (obstacle.isPresent()) {
      throw new JobRefusedException(JobRefusedException.Reason.CONFLICT, obstacle.get());
    }
    if (options.attemptsBeforeSkip() > settings.scheduling().maxAttempts()) {
      throw JobRefusedException.invalid("the attempts for a bad record must be at most flotilla.mapreduce.max-attempts = %d, not %d"
          .formatted(settings.scheduling().maxAttempts(), options.attemptsBeforeSkip()));
    }
  }

  /** An older coordinator may have stored the job without a look at its globs. */
  private static void checkInputs(JobSpec spec) throws JobRefusedException {
    if (spec.input().isEmpty()) {
      throw JobRefusedException.invalid("a job needs an input: globs of absolute paths, or kv:PREFIX");
    }
    Optional<String> excess = GlobLimits.excessOf(spec);
    if (excess.isPresent()) {
      throw JobRefusedException.invalid(excess.get());
    }
  }

  private int reducers(JobSpec spec, int slots) throws JobRefusedException {
    if (spec.reducers() < 0 || spec.reducers() > JobSpec.MAX_REDUCERS) {
      throw JobRefusedException.invalid("reducers = %d: must be from 1 to %d, or 0 for the cluster's default"
          .formatted(spec.reducers(), JobSpec.MAX_REDUCERS));
    }
    if (spec.options().isMapOnly()) {
      return 0;
    }
    if (spec.reducers() > 0) {
      return spec.reducers();
    }
    return settings.defaultReducers() > 0 ? settings.defaultReducers() : Math.clamp(slots, 1, JobSpec.MAX_REDUCERS);
  }

  private List<InputSplit> splits(JobSpec spec, JobProbe.Traits traits, int slots, Leftovers leftovers, InputTally tally)
      throws IOException, JobRefusedException {
    List<InputSplit> splits = new ArrayList<>();
    for (String input : StorePlaces.distinctInputs(spec)) {
      Optional<TablePlace> table = TablePlace.of(input);
      splits.addAll(table.isPresent() ? tableSplits(table.get(), slots) : keySplits(RecordStore.prefixOf(input).orElseThrow(), slots));
    }
    List<String> globs = spec.input().stream().filter(JobSpec::isPath).toList();
    if (!globs.isEmpty()) {
      splits.addAll(fileSplits(Globs.find(globs, leftovers, tally), traits, Math.max(1, slots)));
    }
    return splits;
  }

  private List<InputSplit> fileSplits(List<Globs.InputFile> files, JobProbe.Traits traits, int slots) throws IOException, JobRefusedException {
    List<Globs.InputFile> toCut = new ArrayList<>();
    List<Globs.InputFile> whole = new ArrayList<>();
    for (Globs.InputFile file : files) {
      InputTally.throwIfCancelled();
      (traits.cutsFiles() && canBeCut(file) ? toCut : whole).add(file);
    }
    PlanLimits.checkSize(toCut, settings);
    return FileSplits.of(whole, toCut, settings, slots);
  }

  private static boolean canBeCut(Globs.InputFile file) throws IOException, JobRefusedException {
    try (InputStream in = Files.newInputStream(Path.of(file.path()))) {
      return TextStream.canBeCut(file.path(), in.readNBytes(FileKind.HEAD_BYTES));
    }
  }

  private ObjectSplits objectSplits(JobSpec spec, JobProbe.Traits traits, int slots, Leftovers leftovers, InputTally tally)
      throws IOException, JobRefusedException {
    List<ObjectPlace> globs = spec.input().stream().flatMap(input -> ObjectPlace.of(input).stream()).toList();
    return new ObjectSplits(new ObjectGlobs(objects, leftovers, tally).find(globs), traits.cutsFiles(), settings, slots);
  }

  private static List<InputSplit> concat(List<InputSplit> first, List<InputSplit> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private List<InputSplit> tableSplits(TablePlace input, int slots) throws IOException, JobRefusedException {
    requireStore().requireExisting(input);
    return TableSplits.of(input, keySplits(input.keyPrefix(), slots));
  }

  private List<InputSplit> keySplits(String prefix, int slots) throws IOException, JobRefusedException {
    if (requireStore().isEmpty(prefix, RecordStore.afterPrefix(prefix))) {
      throw JobRefusedException.invalid("no key of the store matches the input \"%s%s\"".formatted(JobSpec.STORE, prefix));
    }
    return KeySplits.of(sizes, prefix, settings.minSplitBytes(), settings.maxSplitBytes(), Math.max(1, slots));
  }

  private JobOutput outputOf(JobSpec spec) throws JobRefusedException {
    Optional<String> prefix = RecordStore.prefixOf(spec.output());
    if (prefix.isPresent()) {
      return new OutputKeys(prefix.get(), requireStore(), level.getAsInt() >= KeyLists.LEVEL);
    }
    Optional<TablePlace> table = TablePlace.of(spec.output());
    if (table.isPresent()) {
      return new OutputTable(table.get(), requireStore());
    }
    Optional<ObjectPlace> folder = ObjectPlace.of(spec.output());
    if (folder.isPresent()) {
      return new OutputObjects(folder.get(), objects);
    }
    if (!spec.output().startsWith("/")) {
      throw JobRefusedException.invalid("the output \"%s\" is neither an absolute path nor kv:PREFIX".formatted(spec.output()));
    }
    Path path = Globs.pathOf(spec.output());
    if (path.getParent() == null) {
      throw JobRefusedException.invalid("the output must be a folder of its own, not %s".formatted(path));
    }
    return new OutputFolder(path);
  }

  private RecordStore requireStore() throws JobRefusedException {
    return store.orElseThrow(() -> JobRefusedException.invalid("the store cannot be reached from here, so the job cannot use kv:PREFIX"));
  }
}
