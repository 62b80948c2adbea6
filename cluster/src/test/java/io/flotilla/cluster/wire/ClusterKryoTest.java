package io.flotilla.cluster.wire;

import static org.assertj.core.api.Assertions.assertThat;

import com.esotericsoftware.kryo.Kryo;
import com.typesafe.config.ConfigFactory;
import io.flotilla.cluster.ClusterView;
import io.flotilla.cluster.ViewChange;
import io.flotilla.cluster.client.ViewProtocol;
import io.flotilla.cluster.sharding.ShardMap;
import io.flotilla.persistence.kryo.KryoSerializer;
import java.io.NotSerializableException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.ActorTestKit;
import org.apache.pekko.actor.typed.javadsl.Adapter;
import org.apache.pekko.serialization.Serialization;
import org.apache.pekko.serialization.SerializationExtension;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the serialization of messages between external clients and nodes. */
class ClusterKryoTest {
  private static final int FIRST_ID = 400;
  private static final ActorTestKit TEST_KIT = ActorTestKit.create("cluster-kryo-test", ConfigFactory.load());
  private static final Serialization SERIALIZATION = SerializationExtension.get(Adapter.toClassic(TEST_KIT.system()));

  @AfterAll
  static void shutDown() {
    TEST_KIT.shutdownTestKit();
  }

  static Stream<Object> examples() {
    return Stream.of(
        new ViewProtocol.GetView(TEST_KIT.<ClusterView>createTestProbe().getRef()),
        new ViewProtocol.GetViewChange(new ViewChange.ViewMark(3, -1), TEST_KIT.<ViewChange>createTestProbe().getRef()),
        ViewChange.between(ClusterView.EMPTY,
            new ClusterView(2, new TreeMap<>(), new TreeMap<>(Map.of("n1", "a:1")), ShardMap.FIRST)),
        new ClusterView(300, new TreeMap<>(Map.of("g1", new TreeSet<>(List.of("n1", "n2")),
            "meta", new TreeSet<>())), new TreeMap<>(Map.of("n1", "127.0.0.1:7355")), ShardMap.FIRST),
        new ClusterView(0, new TreeMap<>(), new TreeMap<>(), new ShardMap(List.of())));
  }

  @Test
  void everyRegisteredMessageIsBoundToKryo() throws NotSerializableException {
    Kryo kryo = new Kryo();
    new ClusterKryo().register(kryo, SERIALIZATION.system());

    assertThat(kryo.getRegistration(FIRST_ID)).isNotNull();
    for (int id = FIRST_ID; kryo.getRegistration(id) != null; id++) {
      Class<?> type = kryo.getRegistration(id).getType();
      assertThat(SERIALIZATION.serializerFor(type)).as(type.getName()).isInstanceOf(KryoSerializer.class);
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("examples")
  void aMessageIsReadBackAsItWasWritten(Object example) {
    byte[] bytes = SERIALIZATION.serialize(example).get();
    assertThat(SERIALIZATION.findSerializerFor(example)).isInstanceOf(KryoSerializer.class);
    assertThat(SERIALIZATION.deserialize(bytes, example.getClass()).get()).isEqualTo(example);
  }
}
