import java.util.List;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.StreamsConfig;

/**
 * Counts words with Kafka Streams, exactly once. The arguments are the bootstrap servers, the state
 * directory, the input topic and the output topic. src/frameworks.ts runs it.
 */
public class WordCount {
    public static void main(String[] arguments) {
        var properties = new Properties();
        properties.put("bootstrap.servers", arguments[0]);
        properties.put("state.dir", arguments[1]);
        properties.put("application.id", "word-count");
        properties.put("processing.guarantee", StreamsConfig.EXACTLY_ONCE_V2);
        properties.put("default.key.serde", Serdes.StringSerde.class);
        properties.put("default.value.serde", Serdes.StringSerde.class);
        // Without a cache every update is emitted, so a lost or repeated one is visible.
        properties.put("statestore.cache.max.bytes", 0);
        // A transaction stays open long enough for the test to kill the process during it.
        properties.put("commit.interval.ms", 2000);
        properties.put("session.timeout.ms", 6000);
        properties.put("heartbeat.interval.ms", 1000);

        var builder = new StreamsBuilder();
        builder.<String, String>stream(arguments[2])
                .flatMapValues(line -> List.of(line.split(" ")))
                .groupBy((key, word) -> word)
                .count()
                .toStream()
                .mapValues((word, count) -> word + " " + count)
                .to(arguments[3]);
        new KafkaStreams(builder.build(), properties).start();
    }
}
