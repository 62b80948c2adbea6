import module java.base;

import io.flotilla.bench.BenchCommand;
import picocli.CommandLine;

/** Carries out orders over HTTP, by running {@code flotilla bench} in this process. The argument is the API: flotilla or etcd. */
final class HttpLoad {
  static void main(String[] arguments) {
    Order.serve(order -> measure(arguments[0], order));
  }

  private static void measure(String api, Order order) {
    List<String> options = new ArrayList<>(List.of("--json", "--api=" + api, "--endpoint=" + String.join(",", order.addresses()),
        "--connections=" + order.outstanding(), "--warmup=" + order.warmUpMillis() + "ms", "--duration=" + order.durationMillis() + "ms"));
    options.addAll(switch (order.operation()) {
      case PUT -> List.of("--read-share=0");
      case GET -> List.of("--read-share=1");
      case ADD -> List.of("--read-share=0", "--write=add", "--keys=1");
    });
    StringWriter result = new StringWriter();
    new CommandLine(new BenchCommand()).setOut(new PrintWriter(result)).execute(options.toArray(String[]::new));
    if (result.toString().isBlank()) {
      throw new IllegalStateException("flotilla bench printed no result for " + options);
    }
    IO.println(result.toString().strip());
  }
}
