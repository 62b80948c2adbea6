package io.flotilla.backup.calls;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a client wants in a backup, in addition to the keys and the names.
 *
 * @param keysOnly whether the backup may lack the state of the application's own services
 * @param without the parts that the user has excluded
 * @param parts the names of {@code BackupPart}s, or only "all". Empty for a client that knows no parts
 */
public record BackupChoice(boolean keysOnly, Set<String> without, Optional<List<String>> parts) {}
