package io.flotilla.simulation.scenario.restore;

import io.flotilla.backup.repository.FolderStorage;
import io.flotilla.backup.repository.LocalFile;
import io.flotilla.backup.repository.Storage;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;

/** A real folder, as one simulated command sees it. {@code times} has the virtual time of each file. */
record CommandStorage(FolderStorage real, SimulatedCommand command, Map<String, Instant> times) implements Storage {
  @Override
  public List<Item> list(String folder) throws IOException {
    return real.list(folder).stream().sorted(Comparator.comparing(Item::name))
        .map(item -> new Item(item.name(), item.sizeBytes(), times.getOrDefault(item.name(), Instant.EPOCH))).toList();
  }

  @Override
  public byte[] read(String name, long from, int length) throws IOException {
    return real.read(name, from, length);
  }

  @Override
  public LocalFile fetch(String name) throws IOException {
    return real.fetch(name);
  }

  @Override
  public LocalFile newDraft() throws IOException {
    return real.newDraft();
  }

  /** The heartbeat of a mark runs in real time, and only a prune reads it. */
  @Override
  public void store(LocalFile draft, String name) throws IOException {
    if (!name.endsWith(".alive")) {
      command.step();
      real.store(draft, name);
      times.put(name, command.now());
      command.reached(name.substring(name.lastIndexOf('.')), name);
    }
  }

  @Override
  public void delete(String name) throws IOException {
    command.step();
    real.delete(name);
  }

  @Override
  public void close() {}
}
