import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Sends what it is told, one JSON object a line, and prints what became of each record. */
public class KafkaClients {
    private static final ObjectMapper JSON = new ObjectMapper();

    public static void main(String[] arguments) throws Exception {
        var properties = new Properties();
        properties.put("bootstrap.servers", arguments[0]);
        properties.put("client.id", arguments[1]);
        var topic = arguments[2];
        var strings = new StringSerializer();
        try (var producer = new KafkaProducer<>(properties, strings, strings)) {
            tell(Map.of("ready", "kafka-clients"));
            var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                var asked = JSON.readTree(line);
                var id = asked.get("id").asLong();
                var partition = asked.hasNonNull("partition") ? asked.get("partition").asInt() : null;
                var record = new ProducerRecord<>(
                        topic, partition, asked.get("key").asText(), asked.get("value").asText());
                asked.path("headers").properties().forEach(header -> record.headers().add(
                        header.getKey(), header.getValue().asText().getBytes(StandardCharsets.UTF_8)));
                producer.send(record, (place, error) -> tell(error == null
                        ? Map.of("id", id, "partition", place.partition(), "offset", place.offset())
                        : Map.of("id", id, "error", error.toString())));
            }
        }
    }

    private static synchronized void tell(Map<String, ?> what) {
        try {
            System.out.println(JSON.writeValueAsString(what));
        } catch (java.io.IOException error) {
            throw new java.io.UncheckedIOException(error);
        }
    }
}
