package io.flotilla.mapreduce.engine;

import io.flotilla.mapreduce.io.RecordStore;
import io.flotilla.mapreduce.io.WorkFolder;
import io.flotilla.mapreduce.job.DiskFloor;
import io.flotilla.mapreduce.job.MapReduceSettings;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The resources that all tasks of one node share.
 *
 * @param node the node's id. Map output of this node is read directly from {@code folder}
 * @param store empty if the store cannot be reached. Jobs that need it then fail
 * @param floor grows with the store
 */
public record TaskEnvironment(MapReduceSettings settings, String node, WorkFolder folder, Optional<RecordStore> store,
    Supplier<DiskFloor> floor) {}
