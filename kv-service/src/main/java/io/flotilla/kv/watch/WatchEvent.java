package io.flotilla.kv.watch;

import io.flotilla.kv.Change;
import io.flotilla.kv.WatchId;
import java.util.List;

/**
 * The changes of a topic in one revision, in the order of their keys.
 *
 * @param id a watch that starts after this id receives the next event first
 */
public record WatchEvent(long revision, List<Change> changes, WatchId id) {}
