import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;

/** Creates a topic, or prints the names of all topics. Arguments: the broker, and optionally the new topic. */
public final class Topics {
  private Topics() {}

  public static void main(String[] args) throws ExecutionException, InterruptedException {
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", args[0]))) {
      if (args.length > 1) {
        admin.createTopics(List.of(new NewTopic(args[1], 2, (short) 1))).all().get();
      } else {
        admin.listTopics().names().get().forEach(System.out::println);
      }
    }
  }
}
