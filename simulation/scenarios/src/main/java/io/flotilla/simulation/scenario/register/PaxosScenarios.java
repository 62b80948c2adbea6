package io.flotilla.simulation.scenario.register;

import io.flotilla.cluster.register.AcceptorProtocol.Question;
import io.flotilla.cluster.registry.Registry;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.scenario.Scenario;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/** For each rule of the protocol, the race that it exists for. n1 to n3 are the first acceptors. */
final class PaxosScenarios {
  private static final String NAME = "site";

  private PaxosScenarios() {}

  static List<Scenario> all() {
    return List.of(
        RegisterStory.of("PX11", "AnotherProposerCompletesAWrite", 1, PaxosScenarios::completedByAnother),
        RegisterStory.of("PX12", "SweepRemovesTheMark", 1, PaxosScenarios::markIsSwept),
        RegisterStory.of("PX13", "UnfinishedWriteIsSeen", 1, PaxosScenarios::unfinishedWriteIsSeen),
        RegisterStory.of("PX14", "OneTombstoneStays", 1, PaxosScenarios::oneTombstoneStays),
        RegisterStory.of("PX15", "ProposerOfAnOldEpoch", 1, PaxosScenarios::oldEpoch),
        RegisterStory.of("PX16", "OutgoingAcceptorsAreSilent", 1, PaxosScenarios::outgoingAreSilent),
        RegisterStory.of("PX17", "AcceptorMissesTheTombstone", 0, PaxosScenarios::missesTombstone),
        RegisterStory.of("PX18", "AcceptAfterForget", 0, PaxosScenarios::acceptAfterForget),
        RegisterStory.of("PX19", "ForgetAfterAWrite", 0, PaxosScenarios::forgetAfterWrite),
        RegisterStory.of("PX20", "AcceptorReturns", 0, PaxosScenarios::acceptorReturns));
  }

  /** n4 stalls in a write that only n1 has accepted. The next quorum is n1 and n2, so it sees that write. */
  private static void stallInWrite(RegisterStory story) {
    story.put("n4", NAME);
    story.advance(5);
    story.hold((node, question) -> question instanceof Question.Accept && !node.equals("n1"));
    var _ = story.begin("n4", NAME, new Call.Put(story.newValue()));
    story.advance(20);
    story.world.node("n4").pause();
    story.askOnly("n1", "n2");
  }

  private static void resumeWrite(RegisterStory story) {
    story.holdNothing();
    story.world.node("n4").resume();
    story.endLoad();
    story.get("n3", NAME);
  }

  private static void completedByAnother(RegisterStory story) {
    stallInWrite(story);
    story.put("n2", NAME);
    resumeWrite(story);
  }

  private static void markIsSwept(RegisterStory story) {
    stallInWrite(story);
    story.get("n2", NAME);
    story.delete("n2", NAME);
    story.holdNothing();
    story.sweep("n2");
    resumeWrite(story);
  }

  /** After a read or a failed condition has revealed the write, a quorum without n1 must have it too. */
  private static void unfinishedWriteIsSeen(RegisterStory story) {
    for (Call revealing : List.of(new Call.Get(), new Call.Cas(0, story.newValue()))) {
      stallInWrite(story);
      story.complete("n2", NAME, revealing);
      story.askOnly("n2", "n3");
      story.get("n3", NAME);
      resumeWrite(story);
    }
  }

  /** n3 keeps a tombstone with a high counter. n4 then writes with a low one. */
  private static void oneTombstoneStays(RegisterStory story) {
    IntStream.range(0, 10).forEach(_ -> story.put("n1", NAME));
    story.delete("n1", NAME);
    story.hold((node, question) -> question instanceof Question.Forget && node.equals("n3"));
    story.sweep("n1");
    story.askOnly("n1", "n2");
    story.put("n4", NAME);
    story.askOnly("n2", "n3");
    story.get("n2", NAME);
  }

  /** The old acceptors get nothing of the sweep but its listing. */
  private static void oldEpoch(RegisterStory story) {
    story.get("n1", NAME);
    story.hold((_, question) -> question instanceof Question.Forget || question instanceof Question.Count);
    story.moveMeta("n4");
    story.awaitAcceptors("n4");
    story.put("n1", NAME);
    story.get("n4", NAME);
  }

  /** The voters even change again before the sweep can end. */
  private static void outgoingAreSilent(RegisterStory story) {
    story.put("n1", NAME);
    story.askOnly("n4");
    story.moveMeta("n4");
    story.advance(1500);
    story.moveMeta("n3", "n4");
    story.holdNothing();
    story.awaitAcceptors("n3", "n4");
    story.get("n4", NAME);
  }

  private static void missesTombstone(RegisterStory story) {
    story.put("n1", NAME);
    story.advance(5);
    story.hold((node, question) -> node.equals("n3") && (question instanceof Question.Prepare || question instanceof Question.Accept));
    story.delete("n1", NAME);
    story.sweep("n1");
    story.askOnly("n2", "n3");
    story.get("n2", NAME);
  }

  /** A value is written and deleted in the epoch of a sweep. Its Accept reaches n3 when the tombstone is gone. */
  private static void acceptAfterForget(RegisterStory story) {
    BiPredicate<String, Question> listing = (_, question) -> question instanceof Question.ListNames;
    BiPredicate<String, Question> value = (node, question) ->
        node.equals("n3") && question instanceof Question.Accept accept && accept.content().hasValue();
    story.hold(listing.or(value));
    story.causeSweep("n1");
    story.await("the listing begins", story::holdsAny);
    String sweeper = story.cluster.leader(Registry.META).orElseThrow();
    story.put(sweeper, NAME);
    story.delete(sweeper, NAME);
    story.hold(value);
    story.awaitSweepAfter(story::release);
    story.askOnly("n2", "n3");
    story.release();
    story.advance(5);
    story.get("n2", NAME);
  }

  private static void forgetAfterWrite(RegisterStory story) {
    story.delete("n1", NAME);
    story.hold((_, question) -> question instanceof Question.Forget);
    story.causeSweep("n1");
    story.await("the sweep forgets", story::holdsAny);
    story.put("n1", NAME);
    story.holdNothing();
    story.release();
    story.get("n2", NAME);
  }

  /** n3 never learns that it has left. Meanwhile its value is deleted, and the tombstone is removed. */
  private static void acceptorReturns(RegisterStory story) {
    story.put("n1", NAME);
    story.advance(5);
    story.askOnly("n1", "n2");
    story.awaitSweepAfter(() -> story.moveMeta("n1", "n2"));
    story.delete("n1", NAME);
    story.sweep("n1");
    story.askOnly("n2", "n3");
    story.moveMeta("n1", "n2", "n3");
    story.awaitAcceptors("n1", "n2", "n3");
    story.get("n2", NAME);
  }
}
