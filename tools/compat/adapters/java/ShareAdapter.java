import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.AcknowledgeType;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;

/** The adapter for KafkaShareConsumer. It implements the operations of src/share/consumer.ts. */
public class ShareAdapter {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final List<ConsumerRecord<String, String>> held = new ArrayList<>();
    private static String bootstrap;
    private static KafkaShareConsumer<String, String> consumer;

    public static void main(String[] arguments) throws Exception {
        bootstrap = arguments[0];
        var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (var line = lines.readLine(); line != null; line = lines.readLine()) {
            Object response;
            try {
                response = Map.of("result", perform(JSON.readTree(line)));
            } catch (Exception error) {
                response = Map.of("error", error.toString());
            }
            System.out.println(JSON.writeValueAsString(response));
        }
        if (consumer != null) consumer.close();
    }

    private static Object perform(JsonNode request) {
        return switch (request.path("operation").asText()) {
            case "join" -> join(request);
            case "poll" -> poll();
            case "acknowledge" -> acknowledge(request.path("types"));
            default -> throw new IllegalArgumentException("Unknown operation in " + request);
        };
    }

    private static Object join(JsonNode request) {
        if (consumer != null) consumer.close();
        var properties = new Properties();
        properties.put("bootstrap.servers", bootstrap);
        properties.put("group.id", request.path("group").asText());
        properties.put("share.acknowledgement.mode", request.path("mode").asText());
        if (request.has("count")) {
            properties.put("share.acquire.mode", "record_limit");
            properties.put("max.poll.records", request.path("count").asText());
        }
        var text = new StringDeserializer();
        consumer = new KafkaShareConsumer<>(properties, text, text);
        consumer.subscribe(List.of(request.path("topic").asText()));
        return Map.of();
    }

    private static Object poll() {
        held.clear();
        consumer.poll(Duration.ofSeconds(1)).forEach(held::add);
        return held.stream()
            .map(each -> Map.of("value", each.value(), "deliveryCount", each.deliveryCount().get()))
            .toList();
    }

    private static Object acknowledge(JsonNode types) {
        for (int i = 0; i < types.size(); i++) {
            consumer.acknowledge(held.get(i), AcknowledgeType.forId((byte) types.get(i).asInt()));
        }
        var errors = new ArrayList<String>();
        for (var result : consumer.commitSync().values()) {
            result.ifPresent(error -> errors.add(error.toString()));
        }
        // This client returns renewed records from the next poll.
        if (types.path(0).asInt() == AcknowledgeType.RENEW.id) poll();
        return errors;
    }
}
