package io.flotilla.kv.watch;

import io.flotilla.kv.Change;
import io.flotilla.kv.WatchId;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The changes of a topic in one revision, in the order of their keys.
 *
 * @param id a watch that starts after this id receives the next event first
 * @param transaction a transaction over several groups causes one event in each. They all have this id
 */
public record WatchEvent(long revision, List<Change> changes, WatchId id, Optional<UUID> transaction) {}
