import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/** Reads records from stdin as JSON lines, produces them, and prints the result of each. */
public class KafkaClients {
    private static final ObjectMapper JSON = new ObjectMapper();

    public static void main(String[] arguments) throws Exception {
        var properties = JSON.readValue(arguments[0], Properties.class);
        properties.put("bootstrap.servers", arguments[1]);
        properties.put("client.id", arguments[2]);
        var topic = arguments[3];
        var strings = new StringSerializer();
        try (var producer = new KafkaProducer<>(properties, strings, strings)) {
            print(Map.of("ready", "kafka-clients"));
            var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (var line = lines.readLine(); line != null; line = lines.readLine()) {
                var input = JSON.readTree(line);
                var id = input.get("id").asLong();
                var partition = input.hasNonNull("partition") ? input.get("partition").asInt() : null;
                var record = new ProducerRecord<>(
                        topic, partition, input.get("key").asText(), input.get("value").asText());
                input.path("headers").properties().forEach(header -> record.headers().add(
                        header.getKey(), header.getValue().asText().getBytes(StandardCharsets.UTF_8)));
                producer.send(record, (meta, error) -> print(error == null
                        ? Map.of("id", id, "partition", meta.partition(), "offset", meta.offset())
                        : Map.of("id", id, "error", error.toString())));
            }
        }
    }

    private static synchronized void print(Map<String, ?> fields) {
        try {
            System.out.println(JSON.writeValueAsString(fields));
        } catch (java.io.IOException error) {
            throw new java.io.UncheckedIOException(error);
        }
    }
}
