import com.typesafe.config.ConfigFactory;
import io.flotilla.codec.RecordCodec;
import io.flotilla.persistence.rocksdb.RocksPersistence;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.ActorRef;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.actor.Props;
import org.apache.pekko.persistence.AbstractPersistentActor;

/** Adds its argument to a journal in the current folder, and prints all entries. It uses only the journal plugin. */
public final class Diary extends AbstractPersistentActor {
  public record Entry(String text) {}

  private static final RecordCodec<Entry> CODEC = RecordCodec.of(Entry.class);

  private final List<String> entries = new ArrayList<>();

  public static void main(String[] args) {
    ActorSystem system = ActorSystem.create("diary", ConfigFactory.parseString("""
        pekko.persistence.journal.plugin = "flotilla.persistence.journal"
        pekko.persistence.snapshot-store.plugin = "flotilla.persistence.snapshot-store"
        flotilla.persistence.directory = "data/journal"
        """).withFallback(ConfigFactory.defaultReference()));
    RocksPersistence.get(system);
    system.actorOf(Props.create(Diary.class, Diary::new)).tell(args[0], ActorRef.noSender());
  }

  @Override
  public String persistenceId() {
    return "diary";
  }

  @Override
  public Receive createReceiveRecover() {
    return receiveBuilder().match(byte[].class, this::add).build();
  }

  @Override
  public Receive createReceive() {
    return receiveBuilder().match(String.class, text -> persist(CODEC.encode(new Entry(text)), event -> {
      add(event);
      System.out.println(entries);
      getContext().getSystem().terminate();
    })).build();
  }

  private void add(byte[] event) {
    entries.add(CODEC.decodeTrusted(event).text());
  }
}
