package io.flotilla.simulation.theatre;

import io.flotilla.simulation.world.Network;
import io.flotilla.simulation.world.Node;
import io.flotilla.simulation.world.World;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A fault, or its end, after a step of a run. With {@code other}, it concerns the link between two nodes. */
public record InjectedFault(long step, String action, String node, Optional<String> other) {
  private static final Pattern FORM = Pattern.compile("([0-9]{1,9}):(crash|start|cut|repair):([\\w-]+)(?::([\\w-]+))?");

  /** Reads a list such as {@code 812:crash:n1,1450:cut:n2}. Throws an {@link IllegalArgumentException} if it is malformed. */
  public static List<InjectedFault> parse(String list) {
    return list.isEmpty() ? List.of() : Stream.of(list.split(",")).map(text -> {
      Matcher form = FORM.matcher(text);
      if (!form.matches()) {
        throw new IllegalArgumentException("fault '%s': must be STEP:crash|start|cut|repair:NODE, or STEP:cut|repair:NODE:NODE".formatted(text));
      }
      return new InjectedFault(Long.parseLong(form.group(1)), form.group(2), form.group(3), Optional.ofNullable(form.group(4)));
    }).sorted(Comparator.comparingLong(InjectedFault::step)).toList();
  }

  void applyTo(World world) {
    Node target = find(world, node);
    Network network = world.network();
    switch (action) {
      case "crash" -> Optional.of(target).filter(Node::isUp).ifPresent(Node::crash);
      case "start" -> Optional.of(target).filter(stopped -> !stopped.isUp()).ifPresent(Node::start);
      case "cut" -> change(world, network::disconnect, network::cut);
      default -> change(world, network::reconnect, network::restoreLink);
    }
  }

  private void change(World world, Consumer<Node> ofNode, BiConsumer<Node, Node> ofLink) {
    Node target = find(world, node);
    other.map(id -> find(world, id)).ifPresentOrElse(peer -> {
      ofLink.accept(target, peer);
      ofLink.accept(peer, target);
    }, () -> ofNode.accept(target));
  }

  private Node find(World world, String id) {
    return Optional.ofNullable(world.node(id)).orElseThrow(() -> new IllegalArgumentException("there is no node %s at step %d".formatted(id, step)));
  }
}
