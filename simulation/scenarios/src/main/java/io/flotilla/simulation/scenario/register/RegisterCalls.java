package io.flotilla.simulation.scenario.register;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.register.RegisterRequest;
import io.flotilla.simulation.linearizability.Call;
import io.flotilla.simulation.linearizability.Outcome;
import java.util.OptionalLong;

/** Converts the linearizability checker's calls into requests for registers, and their replies into outcomes. */
public final class RegisterCalls {
  private RegisterCalls() {}

  public static RegisterRequest request(String name, Call call) {
    return switch (call) {
      case Call.Get _ -> new RegisterRequest.Get(name);
      case Call.Put(var value) -> new RegisterRequest.Put(name, value.getBytes(UTF_8), OptionalLong.empty());
      case Call.Cas(var version, var value) -> new RegisterRequest.Put(name, value.getBytes(UTF_8), OptionalLong.of(version));
      case Call.Delete _ -> new RegisterRequest.Delete(name, OptionalLong.empty());
      case Call.Append _ -> throw new IllegalArgumentException("a register has no append");
    };
  }

  public static Outcome outcome(RegisterReply reply) {
    return switch (reply) {
      case RegisterReply.Found(var value, var version) -> new Outcome.Found(new String(value, UTF_8), version);
      case RegisterReply.NotFound _ -> new Outcome.Absent();
      case RegisterReply.Written(var version) -> new Outcome.Written(version);
      case RegisterReply.Deleted(var existed) -> new Outcome.Deleted(existed);
      case RegisterReply.VersionMismatch(var version) -> new Outcome.VersionDiffers(version);
      case RegisterReply.NotApplied _ -> new Outcome.NotApplied();
      case RegisterReply.OutcomeUnknown _ -> new Outcome.Unknown();
      case RegisterReply.Listed _, RegisterReply.Invalid _, RegisterReply.TooLarge _ ->
          throw new IllegalArgumentException("not a reply to a valid call: " + reply);
    };
  }
}
