package io.flotilla.cli.store;

import io.flotilla.cli.common.EndpointOptions;
import io.flotilla.cli.common.Endpoints;
import io.flotilla.cli.common.Endpoints.Request;
import io.flotilla.work.CommandFailedException;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code flotilla lease}. */
@Command(name = "lease", mixinStandardHelpOptions = true,
    description = "Grants, renews and revokes leases. When a lease expires, its keys are deleted and its locks are released.")
public final class LeaseCommand {
  @Spec
  private CommandSpec spec;

  @Command(name = "grant", mixinStandardHelpOptions = true, description = "Creates a lease and prints its id.")
  void grant(@Mixin EndpointOptions options,
      @Parameters(paramLabel = "KEY", converter = KvCommand.KeyText.class, description = "the key or the {tag} that the lease can bind") String key,
      @Parameters(paramLabel = "TTL", description = "from 1s to 1d") String ttl) throws IOException {
    spec.commandLine().getOut().println(RenewedLease.grant(options.open(), key, ttl));
  }

  @Command(name = "keepalive", mixinStandardHelpOptions = true, description = "Renews a lease until Ctrl-C. Fails when the lease is lost.")
  void keepAlive(@Mixin EndpointOptions options, @Parameters(paramLabel = "ID") String id,
      @Option(names = "--once", description = "renew it once, and exit") boolean once) throws IOException {
    try (RenewedLease lease = RenewedLease.start(options.open(), id, spec.commandLine().getErr())) {
      spec.commandLine().getOut().println(once ? "renewed" : "renewing until Ctrl-C");
      if (!once) {
        throw new CommandFailedException(lease.lost().join());
      }
    }
  }

  @Command(name = "show", mixinStandardHelpOptions = true, description = "Prints the time left, the keys and the locks of a lease, as JSON.")
  void show(@Mixin EndpointOptions options, @Parameters(paramLabel = "ID") String id) throws IOException {
    spec.commandLine().getOut().println(Endpoints.ok(options.open().send(Request.get(RenewedLease.pathOf(id)))));
  }

  @Command(name = "revoke", mixinStandardHelpOptions = true, description = "Revokes a lease, which deletes its keys and releases its locks.")
  void revoke(@Mixin EndpointOptions options, @Parameters(paramLabel = "ID") String id) throws IOException {
    Endpoints.ok(options.open().write(Request.of("DELETE", RenewedLease.pathOf(id))));
    spec.commandLine().getOut().println("revoked");
  }
}
