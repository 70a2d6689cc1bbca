import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.CooperativeStickyAssignor;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** The Java client as the exam asks for it (src/client-port.ts). */
public class KafkaClients {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static String bootstrap;
    private static Admin admin;
    private static Member member;

    public static void main(String[] arguments) throws Exception {
        bootstrap = arguments[0];
        admin = Admin.create(common());
        var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (var line = lines.readLine(); line != null; line = lines.readLine()) {
            System.out.println(answerTo(line));
        }
        if (member != null) member.leave();
        admin.close(Duration.ZERO);
    }

    private static String answerTo(String line) throws Exception {
        try {
            var answer = answer(JSON.readTree(line));
            return JSON.writeValueAsString(answer == null ? Map.of() : Map.of("answer", answer));
        } catch (Exception error) {
            return JSON.writeValueAsString(Map.of("error", error.toString()));
        }
    }

    private static Properties common() {
        var properties = new Properties();
        properties.put("bootstrap.servers", bootstrap);
        return properties;
    }

    private static Object answer(JsonNode asked) throws Exception {
        var topic = asked.path("topic").asText();
        var place = new TopicPartition(topic, asked.path("partition").asInt());
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        var name = asked.path("name").asText();
        return switch (asked.get("do").asText()) {
            case "produce" -> produce(topic, asked);
            case "read" -> read(place, asked);
            case "offsets" -> offsets(place);
            case "createTopic" -> {
                var factor = (short) asked.get("replicationFactor").asInt();
                var created = new NewTopic(topic, asked.get("partitions").asInt(), factor);
                yield admin.createTopics(List.of(created)).all().get();
            }
            case "deleteTopic" -> admin.deleteTopics(List.of(topic)).all().get();
            case "addPartitions" -> {
                var total = NewPartitions.increaseTo(asked.get("partitions").asInt());
                yield admin.createPartitions(Map.of(topic, total)).all().get();
            }
            case "countPartitions" -> admin.describeTopics(List.of(topic))
                    .allTopicNames().get().get(topic).partitions().size();
            case "deleteRecords" -> {
                var below = RecordsToDelete.beforeOffset(asked.get("offset").asLong());
                yield admin.deleteRecords(Map.of(place, below)).all().get();
            }
            case "setConfig" -> {
                var entry = new ConfigEntry(name, asked.get("value").asText());
                var changes = List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET));
                yield admin.incrementalAlterConfigs(Map.of(resource, changes)).all().get();
            }
            case "getConfig" -> admin.describeConfigs(List.of(resource))
                    .all().get().get(resource).get(name).value();
            case "join" -> {
                member = new Member(asked.get("group").asText(), topic, membership(asked));
                member.start();
                yield null;
            }
            case "progress" -> member.progress();
            case "commit" -> commit(place, asked);
            case "lag" -> lag(place, asked);
            case "listBrokers" -> admin.describeCluster().nodes().get().stream().map(Node::id).toList();
            default -> throw new IllegalArgumentException("unknown: " + asked);
        };
    }

    private static Object produce(String topic, JsonNode asked) throws Exception {
        var properties = common();
        properties.put("acks", asked.get("acks").asText());
        properties.put("enable.idempotence", asked.get("acks").asText().equals("all"));
        properties.put("compression.type", asked.get("codec").asText());
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(properties, text, text)) {
            var sent = new ArrayList<Future<RecordMetadata>>();
            for (var each : asked.get("records")) {
                var key = each.get("key").textValue();
                var sending = new ProducerRecord<>(topic, key, each.get("value").textValue());
                each.path("headers").fields().forEachRemaining(header -> sending.headers()
                        .add(header.getKey(), header.getValue().asText().getBytes(StandardCharsets.UTF_8)));
                sent.add(producer.send(sending));
            }
            for (var each : sent) each.get();
        }
        return null;
    }

    private static KafkaConsumer<String, String> consumer() {
        return consumer(Map.of());
    }

    private static KafkaConsumer<String, String> consumer(Map<String, String> more) {
        var text = new StringDeserializer();
        var properties = common();
        properties.putAll(more);
        return new KafkaConsumer<>(properties, text, text);
    }

    private static Map<String, String> membership(JsonNode asked) {
        var protocol = asked.get("protocol").asText();
        var properties = new HashMap<String, String>();
        if (protocol.equals("consumer")) {
            properties.put("group.protocol", "consumer");
        } else {
            // As in src/client-port.ts.
            properties.putAll(Map.of("session.timeout.ms", "6000", "heartbeat.interval.ms", "1000"));
        }
        if (protocol.equals("cooperative")) {
            properties.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
        }
        if (!asked.get("instance").isNull()) {
            properties.put("group.instance.id", asked.get("instance").asText());
        }
        return properties;
    }

    /** Reads for a group in the background. */
    private static class Member extends Thread {
        private final KafkaConsumer<String, String> consumer;
        private final List<String> values = new ArrayList<>();
        private List<Integer> partitions = List.of();
        private Exception error;
        private volatile boolean isOver;

        Member(String group, String topic, Map<String, String> membership) {
            var properties = new HashMap<>(membership);
            properties.putAll(Map.of("group.id", group, "auto.offset.reset", "earliest"));
            consumer = consumer(properties);
            consumer.subscribe(List.of(topic));
        }

        @Override
        public void run() {
            try (consumer) {
                while (!isOver) read(consumer.poll(Duration.ofMillis(100)));
            } catch (Exception failed) {
                fail(failed);
            }
        }

        private synchronized void read(Iterable<ConsumerRecord<String, String>> records) {
            records.forEach(each -> values.add(each.value()));
            partitions = consumer.assignment().stream().map(TopicPartition::partition).toList();
        }

        private synchronized void fail(Exception failed) {
            error = failed;
        }

        synchronized Object progress() throws Exception {
            if (error != null) throw error;
            return Map.of("partitions", partitions, "values", List.copyOf(values));
        }

        void leave() throws InterruptedException {
            isOver = true;
            join();
        }
    }

    private static KafkaConsumer<String, String> manualConsumer(JsonNode asked) {
        var group = asked.get("group").asText();
        return consumer(Map.of("group.id", group, "enable.auto.commit", "false", "auto.offset.reset", "earliest"));
    }

    private static Object commit(TopicPartition place, JsonNode asked) {
        try (var consumer = manualConsumer(asked)) {
            consumer.subscribe(List.of(place.topic()));
            if (consumer.poll(Duration.ofSeconds(60)).isEmpty()) throw new IllegalStateException("no record came");
            consumer.commitSync(Map.of(place, new OffsetAndMetadata(asked.get("offset").asLong())));
            return null;
        }
    }

    private static Object lag(TopicPartition place, JsonNode asked) {
        try (var consumer = manualConsumer(asked)) {
            consumer.assign(List.of(place));
            return consumer.endOffsets(List.of(place)).get(place) - consumer.position(place);
        }
    }

    private static Object read(TopicPartition place, JsonNode asked) {
        try (var consumer = consumer()) {
            consumer.assign(List.of(place));
            var from = asked.get("from");
            var offset = from.has("offset")
                    ? from.get("offset").asLong()
                    : consumer.offsetsForTimes(Map.of(place, from.get("timeMs").asLong())).get(place).offset();
            consumer.seek(place, offset);
            var found = new ArrayList<Map<String, Object>>();
            var count = asked.get("count").asInt();
            while (found.size() < count) {
                var records = consumer.poll(Duration.ofSeconds(30));
                if (records.isEmpty()) throw new IllegalStateException("only " + found.size() + " records came");
                records.forEach(each -> found.add(shown(each)));
            }
            return found.subList(0, count);
        }
    }

    private static Map<String, Object> shown(ConsumerRecord<String, String> read) {
        var shown = new HashMap<String, Object>();
        shown.put("offset", read.offset());
        shown.put("key", read.key());
        shown.put("value", read.value());
        var headers = new LinkedHashMap<String, String>();
        for (Header each : read.headers()) headers.put(each.key(), new String(each.value(), StandardCharsets.UTF_8));
        shown.put("headers", headers);
        return shown;
    }

    private static Object offsets(TopicPartition place) {
        try (var consumer = consumer()) {
            var earliest = consumer.beginningOffsets(List.of(place)).get(place);
            return Map.of("earliest", earliest, "latest", consumer.endOffsets(List.of(place)).get(place));
        }
    }
}
