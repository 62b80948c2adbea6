package io.flotilla.cli.zookeeper;

import io.flotilla.text.Printable;
import io.flotilla.zookeeper.tree.Paths;
import org.apache.zookeeper.ZooDefs;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Which znodes of ZooKeeper an import takes, and where it puts them. */
record SubtreeMove(String from, String into) {
  static final SubtreeMove WHOLE_TREE = new SubtreeMove(Paths.ROOT, Paths.ROOT);

  /** Throws a {@link ParameterException} unless the option has the root or the path of an application. */
  static String checked(CommandSpec command, String option, String path) {
    if (!path.equals(Paths.ROOT) && !Paths.isOfApplication(path)) {
      throw new ParameterException(command.commandLine(),
          "%s = %s: must be a path such as /kafka, without a final slash, and outside /zookeeper".formatted(option, Printable.line(path)));
    }
    return path;
  }

  boolean isWholeTree() {
    return equals(WHOLE_TREE);
  }

  /** The quotas and the list of servers mean nothing below another znode. */
  boolean takes(String path) {
    return isWholeTree() ? !path.equals(ZooDefs.CONFIG_NODE) : !Paths.isWithin(path, Paths.RESERVED);
  }

  String targetOf(String path) {
    if (path.equals(from)) {
      return into;
    }
    return isWholeTree() ? path : into + path.substring(from.equals(Paths.ROOT) ? 0 : from.length());
  }
}
