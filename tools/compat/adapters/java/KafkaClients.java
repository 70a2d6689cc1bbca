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

/** The adapter for Apache Kafka's Java client. It implements the operations of src/adapter.ts. */
public class KafkaClients {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static String bootstrap;
    private static Properties security;
    private static Admin admin;
    private static Member member;
    private static KafkaProducer<String, String> transactional;

    public static void main(String[] arguments) throws Exception {
        bootstrap = arguments[0];
        security = JSON.readValue(arguments[1], Properties.class);
        admin = Admin.create(common());
        var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (var line = lines.readLine(); line != null; line = lines.readLine()) {
            System.out.println(handle(line));
        }
        if (member != null) member.leave();
        if (transactional != null) transactional.close(Duration.ZERO);
        admin.close(Duration.ZERO);
    }

    private static String handle(String line) throws Exception {
        try {
            var result = perform(JSON.readTree(line));
            return JSON.writeValueAsString(result == null ? Map.of() : Map.of("result", result));
        } catch (Exception error) {
            return JSON.writeValueAsString(Map.of("error", error.toString()));
        }
    }

    private static Properties common() {
        var properties = new Properties();
        properties.put("bootstrap.servers", bootstrap);
        properties.putAll(security);
        return properties;
    }

    private static Object perform(JsonNode request) throws Exception {
        var topic = request.path("topic").asText();
        var partition = new TopicPartition(topic, request.path("partition").asInt());
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        var name = request.path("name").asText();
        return switch (request.get("operation").asText()) {
            case "produce" -> produce(topic, request);
            case "read" -> read(partition, request);
            case "offsets" -> offsets(partition);
            case "createTopic" -> {
                var factor = (short) request.get("replicationFactor").asInt();
                var created = new NewTopic(topic, request.get("partitions").asInt(), factor);
                yield admin.createTopics(List.of(created)).all().get();
            }
            case "deleteTopic" -> admin.deleteTopics(List.of(topic)).all().get();
            case "addPartitions" -> {
                var total = NewPartitions.increaseTo(request.get("partitions").asInt());
                yield admin.createPartitions(Map.of(topic, total)).all().get();
            }
            case "countPartitions" -> admin.describeTopics(List.of(topic))
                    .allTopicNames().get().get(topic).partitions().size();
            case "deleteRecords" -> {
                var below = RecordsToDelete.beforeOffset(request.get("offset").asLong());
                yield admin.deleteRecords(Map.of(partition, below)).all().get();
            }
            case "setConfig" -> {
                var entry = new ConfigEntry(name, request.get("value").asText());
                var changes = List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET));
                yield admin.incrementalAlterConfigs(Map.of(resource, changes)).all().get();
            }
            case "getConfig" -> admin.describeConfigs(List.of(resource))
                    .all().get().get(resource).get(name).value();
            case "join" -> {
                member = new Member(request.get("group").asText(), topic, membership(request));
                member.start();
                yield null;
            }
            case "progress" -> member.progress();
            case "commit" -> commit(partition, request);
            case "lag" -> lag(partition, request);
            case "beginTransaction" -> beginTransaction(request);
            case "sendInTransaction" -> send(transactional, topic, request);
            case "endTransaction" -> endTransaction(request);
            case "transform" -> transform(topic, request);
            case "listBrokers" -> admin.describeCluster().nodes().get().stream().map(Node::id).toList();
            default -> throw new IllegalArgumentException("Unknown operation: " + request);
        };
    }

    private static Object produce(String topic, JsonNode request) throws Exception {
        var properties = common();
        properties.put("acks", request.get("acks").asText());
        properties.put("enable.idempotence", request.get("acks").asText().equals("all"));
        properties.put("compression.type", request.get("codec").asText());
        var text = new StringSerializer();
        try (var producer = new KafkaProducer<>(properties, text, text)) {
            return send(producer, topic, request);
        }
    }

    private static Object send(KafkaProducer<String, String> producer, String topic, JsonNode request)
            throws Exception {
        var sent = new ArrayList<Future<RecordMetadata>>();
        for (var each : request.get("records")) {
            var key = each.get("key").textValue();
            var sending = new ProducerRecord<>(topic, key, each.get("value").textValue());
            each.path("headers").fields().forEachRemaining(header -> sending.headers()
                    .add(header.getKey(), header.getValue().asText().getBytes(StandardCharsets.UTF_8)));
            sent.add(producer.send(sending));
        }
        for (var each : sent) each.get();
        return null;
    }

    private static Object beginTransaction(JsonNode request) {
        if (transactional == null) {
            var properties = common();
            properties.put("transactional.id", request.get("transactionalId").asText());
            transactional = new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
            transactional.initTransactions();
        }
        transactional.beginTransaction();
        return null;
    }

    private static Object endTransaction(JsonNode request) {
        if (request.get("result").asText().equals("commit")) transactional.commitTransaction();
        else transactional.abortTransaction();
        return null;
    }

    private static Object transform(String topic, JsonNode request) {
        try (var consumer = manualConsumer(request)) {
            consumer.subscribe(List.of(request.get("input").asText()));
            beginTransaction(request);
            for (var remaining = request.get("count").asInt(); remaining > 0; ) {
                var records = consumer.poll(Duration.ofSeconds(60));
                if (records.isEmpty()) throw new IllegalStateException(remaining + " records are missing");
                records.forEach(each -> transactional.send(new ProducerRecord<>(topic, each.key(), each.value())));
                transactional.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
                remaining -= records.count();
            }
            transactional.flush();
            return endTransaction(request);
        }
    }

    private static KafkaConsumer<String, String> consumer() {
        return consumer(Map.of());
    }

    private static KafkaConsumer<String, String> consumer(Map<String, String> extra) {
        var text = new StringDeserializer();
        var properties = common();
        properties.putAll(extra);
        return new KafkaConsumer<>(properties, text, text);
    }

    private static Map<String, String> membership(JsonNode request) {
        var protocol = request.get("protocol").asText();
        var properties = new HashMap<String, String>();
        if (protocol.equals("consumer")) {
            properties.put("group.protocol", "consumer");
        } else {
            // These must match src/adapter.ts.
            properties.putAll(Map.of("session.timeout.ms", "6000", "heartbeat.interval.ms", "1000"));
        }
        if (protocol.equals("cooperative")) {
            properties.put("partition.assignment.strategy", CooperativeStickyAssignor.class.getName());
        }
        if (!request.get("instance").isNull()) {
            properties.put("group.instance.id", request.get("instance").asText());
        }
        return properties;
    }

    /** A group member that consumes in a background thread. */
    private static class Member extends Thread {
        private final KafkaConsumer<String, String> consumer;
        private final List<String> values = new ArrayList<>();
        private List<Integer> partitions = List.of();
        private Exception error;
        private volatile boolean isStopped;

        Member(String group, String topic, Map<String, String> membership) {
            var properties = new HashMap<>(membership);
            properties.putAll(Map.of("group.id", group, "auto.offset.reset", "earliest"));
            consumer = consumer(properties);
            consumer.subscribe(List.of(topic));
        }

        @Override
        public void run() {
            try (consumer) {
                while (!isStopped) read(consumer.poll(Duration.ofMillis(100)));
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
            isStopped = true;
            join();
        }
    }

    private static KafkaConsumer<String, String> manualConsumer(JsonNode request) {
        var group = request.get("group").asText();
        return consumer(Map.of("group.id", group, "enable.auto.commit", "false", "auto.offset.reset", "earliest"));
    }

    private static Object commit(TopicPartition partition, JsonNode request) {
        try (var consumer = manualConsumer(request)) {
            consumer.subscribe(List.of(partition.topic()));
            if (consumer.poll(Duration.ofSeconds(60)).isEmpty()) throw new IllegalStateException("Received no record");
            consumer.commitSync(Map.of(partition, new OffsetAndMetadata(request.get("offset").asLong())));
            return null;
        }
    }

    private static Object lag(TopicPartition partition, JsonNode request) {
        try (var consumer = manualConsumer(request)) {
            consumer.assign(List.of(partition));
            return consumer.endOffsets(List.of(partition)).get(partition) - consumer.position(partition);
        }
    }

    private static Object read(TopicPartition partition, JsonNode request) {
        var isolation = request.path("isolation").asText("read_uncommitted");
        try (var consumer = consumer(Map.of("isolation.level", isolation))) {
            consumer.assign(List.of(partition));
            var from = request.get("from");
            var offset = from.has("offset")
                    ? from.get("offset").asLong()
                    : consumer.offsetsForTimes(Map.of(partition, from.get("timeMs").asLong())).get(partition).offset();
            consumer.seek(partition, offset);
            var found = new ArrayList<Map<String, Object>>();
            var count = request.get("count").asInt();
            while (found.size() < count) {
                var records = consumer.poll(Duration.ofSeconds(30));
                if (records.isEmpty()) throw new IllegalStateException("Received only " + found.size() + " records");
                records.forEach(each -> found.add(toJson(each)));
            }
            return found.subList(0, count);
        }
    }

    private static Map<String, Object> toJson(ConsumerRecord<String, String> read) {
        var fields = new HashMap<String, Object>();
        fields.put("offset", read.offset());
        fields.put("key", read.key());
        fields.put("value", read.value());
        var headers = new LinkedHashMap<String, String>();
        for (Header each : read.headers()) headers.put(each.key(), new String(each.value(), StandardCharsets.UTF_8));
        fields.put("headers", headers);
        return fields;
    }

    private static Object offsets(TopicPartition partition) {
        try (var consumer = consumer()) {
            var earliest = consumer.beginningOffsets(List.of(partition)).get(partition);
            return Map.of("earliest", earliest, "latest", consumer.endOffsets(List.of(partition)).get(partition));
        }
    }
}
