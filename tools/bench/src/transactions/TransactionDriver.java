import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/** The workloads of driver.ts. Each line of stdin is a command, and gets one line of JSON. */
public class TransactionDriver {
  private static final int PARTITIONS = 3;

  private final String bootstrap;
  private final byte[] value;
  private final Map<String, Object> streaming;

  TransactionDriver(String[] args) {
    bootstrap = args[0];
    value = new byte[Integer.parseInt(args[1])];
    streaming = Map.of("linger.ms", 5, "batch.size", args[2], "buffer.memory", args[3]);
  }

  public static void main(String[] args) throws Exception {
    var driver = new TransactionDriver(args);
    var commands = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = commands.readLine()) != null; ) {
      String[] words = line.split(" ");
      String topic = words[1];
      int durationMs = Integer.parseInt(words[2]);
      int parameter = Integer.parseInt(words[3]);
      System.out.println(
          words[0].equals("singles")
              ? driver.commitSingles(topic, durationMs, parameter)
              : driver.stream(topic, durationMs, parameter));
    }
  }

  private String commitSingles(String topic, int durationMs, int producers) throws Exception {
    Callable<List<String>> task = () -> timeSingles(topic, durationMs);
    var threads = Executors.newFixedThreadPool(producers);
    try {
      var timings = new ArrayList<String>();
      for (var done : threads.invokeAll(Collections.nCopies(producers, task))) {
        timings.addAll(done.get());
      }
      return timings.toString();
    } finally {
      threads.shutdown();
    }
  }

  private List<String> timeSingles(String topic, int durationMs) throws Exception {
    try (var producer = connect(topic, Map.of("linger.ms", 0), true)) {
      var timings = new ArrayList<String>();
      double endMs = nowMs() + durationMs;
      while (nowMs() < endMs) {
        double beganMs = nowMs();
        producer.beginTransaction();
        producer.send(new ProducerRecord<>(topic, timings.size() % PARTITIONS, null, value)).get();
        double sentMs = nowMs();
        producer.commitTransaction();
        double committedMs = nowMs();
        timings.add(
            "{\"commitMs\":%s,\"wholeMs\":%s}"
                .formatted(committedMs - sentMs, committedMs - beganMs));
      }
      return timings;
    }
  }

  /** A transactionMs of 0 means no transactions. */
  private String stream(String topic, int durationMs, int transactionMs) throws Exception {
    boolean isTransactional = transactionMs > 0;
    var failure = new AtomicReference<Exception>();
    Callback onDelivery = (metadata, error) -> failure.compareAndSet(null, error);
    try (var producer = connect(topic, streaming, isTransactional)) {
      double startedMs = nowMs();
      long records = 0;
      int commits = 0;
      for (; nowMs() < startedMs + durationMs; commits++) {
        if (isTransactional) producer.beginTransaction();
        double commitAtMs = nowMs() + (isTransactional ? transactionMs : durationMs);
        for (; nowMs() < commitAtMs; records++) {
          producer.send(new ProducerRecord<>(topic, value), onDelivery);
        }
        if (isTransactional) producer.commitTransaction();
        else producer.flush();
      }
      if (failure.get() != null) throw failure.get();
      return "{\"records\":%s,\"commits\":%s,\"elapsedMs\":%s}"
          .formatted(records, commits, nowMs() - startedMs);
    }
  }

  /** Writes to every partition, so that no measurement includes a lookup or a new connection. */
  private KafkaProducer<byte[], byte[]> connect(
      String topic, Map<String, Object> settings, boolean isTransactional) throws Exception {
    var config = new HashMap<>(settings);
    config.put("bootstrap.servers", bootstrap);
    if (isTransactional) config.put("transactional.id", UUID.randomUUID().toString());
    var serializer = new ByteArraySerializer();
    var producer = new KafkaProducer<>(config, serializer, serializer);
    if (isTransactional) {
      producer.initTransactions();
      producer.beginTransaction();
    }
    for (int partition = 0; partition < PARTITIONS; partition++) {
      producer.send(new ProducerRecord<>(topic, partition, null, value)).get();
    }
    if (isTransactional) producer.commitTransaction();
    return producer;
  }

  private static double nowMs() {
    return System.nanoTime() / 1e6;
  }
}
