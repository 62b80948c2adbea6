package io.flotilla.port.budget;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The room of either all users or all strangers, with the shares that wait for it. The two parts never affect each other. */
final class Part {
  private final Pool all;
  private final long ownerLimitBytes;
  private final Pool ofNewOwner;
  private final Map<Object, Pool> byOwner = new HashMap<>();
  /** In the order of their arrival. */
  final Set<Share> awaitingRoom = new LinkedHashSet<>();
  final Set<Share> awaitingClient = new LinkedHashSet<>();

  Part(long limitBytes) {
    all = new Pool(limitBytes);
    ownerLimitBytes = limitBytes - limitBytes / 3;
    ofNewOwner = new Pool(ownerLimitBytes);
  }

  boolean hasRoom(Object owner, boolean isLarge, long moreBytes) {
    return all.hasRoom(isLarge, moreBytes) && byOwner.getOrDefault(owner, ofNewOwner).hasRoom(isLarge, moreBytes);
  }

  void add(Object owner, boolean isLarge, long bytes) {
    if (bytes != 0) {
      all.add(isLarge, bytes);
      Pool own = byOwner.computeIfAbsent(owner, _ -> new Pool(ownerLimitBytes));
      own.add(isLarge, bytes);
      if (own.isEmpty()) {
        byOwner.remove(owner);
      }
    }
  }

  /** A share whose owner is at its limit holds up no share behind it. */
  void admitWaiting() {
    Iterator<Share> waiting = awaitingRoom.iterator();
    while (waiting.hasNext() && all.hasRoom(false, 0)) {
      Share share = waiting.next();
      if (hasRoom(share.owner(), share.wantsLarge(), 0)) {
        waiting.remove();
        share.admit();
      }
    }
  }

  /** The shares that hold room of this part, and whose clients have stalled. */
  List<Share> stalled() {
    List<Share> stalled = new ArrayList<>();
    for (Share share : awaitingClient) {
      if (share.holdsRoom() && share.isStalled()) {
        stalled.add(share);
      }
    }
    return stalled;
  }

  /** Ends as many of the stalled shares as it takes to make room. An owner at its own limit loses only its own. */
  void makeRoom(Object owner, boolean isLarge, List<Share> stalled) {
    for (Share share : stalled) {
      boolean isOwnFull = !byOwner.getOrDefault(owner, ofNewOwner).hasRoom(isLarge, 0);
      if (isOwnFull ? share.owner().equals(owner) : !all.hasRoom(isLarge, 0)) {
        share.endAsStalled();
      }
    }
  }

  /** Shares that cannot wait overdraw instead. So an exceeded limit ends stalled shares too. */
  void endStalled() {
    if (awaitingRoom.isEmpty() && !all.isExceeded()) {
      return;
    }
    List<Share> stalled = stalled();
    for (Share share : stalled) {
      if (all.isExceeded()) {
        share.endAsStalled();
      }
    }
    admitWaiting();
    for (Share waiting : List.copyOf(awaitingRoom)) {
      if (awaitingRoom.contains(waiting)) {
        makeRoom(waiting.owner(), waiting.wantsLarge(), stalled);
      }
      if (stalled.removeIf(share -> !share.holdsRoom())) {
        admitWaiting();
      }
    }
  }
}
