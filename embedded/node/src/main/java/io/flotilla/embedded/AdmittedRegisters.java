package io.flotilla.embedded;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.flotilla.cluster.node.ClientAdmission;
import io.flotilla.cluster.register.RegisterClient;
import io.flotilla.cluster.register.RegisterReply;
import io.flotilla.cluster.register.RegisterRequest;
import java.util.concurrent.CompletionStage;

/** The application's registers, which refuse while the node awaits a restore. */
record AdmittedRegisters(ClientAdmission admission, RegisterClient registers) implements RegisterClient {
  private static final RegisterReply CLOSED = new RegisterReply.NotApplied(RegisterReply.Reason.NO_QUORUM);

  @Override
  public CompletionStage<RegisterReply> execute(RegisterRequest request) {
    return admission.isOpen() ? registers.execute(request) : completedFuture(CLOSED);
  }

  @Override
  public CompletionStage<RegisterReply> list() {
    return admission.isOpen() ? registers.list() : completedFuture(CLOSED);
  }
}
