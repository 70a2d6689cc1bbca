import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.OutOfOrderSequenceException;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Copies records in transactions, with the error handling that KafkaProducer documents. */
public class CopyWorker {
  private static final long WORK_MS = 50;

  private final KafkaProducer<String, String> producer;
  private final KafkaConsumer<String, String> consumer;

  public static void main(String[] args) throws InterruptedException {
    Thread watcher = new Thread(CopyWorker::exitWithParent);
    watcher.setDaemon(true);
    watcher.start();
    new CopyWorker(args[0], args[1]).run();
  }

  private CopyWorker(String bootstrap, String transactionalId) {
    Map<String, Object> producerConfig =
        Map.of(
            "bootstrap.servers", bootstrap,
            "transactional.id", transactionalId,
            "transaction.timeout.ms", 30_000);
    Map<String, Object> consumerConfig =
        Map.of(
            "bootstrap.servers", bootstrap,
            "group.id", "copy",
            "isolation.level", "read_committed",
            "enable.auto.commit", false,
            "auto.offset.reset", "earliest",
            "session.timeout.ms", 6_000,
            "heartbeat.interval.ms", 1_000);
    producer = new KafkaProducer<>(producerConfig, new StringSerializer(), new StringSerializer());
    consumer =
        new KafkaConsumer<>(consumerConfig, new StringDeserializer(), new StringDeserializer());
  }

  private void run() throws InterruptedException {
    producer.initTransactions();
    consumer.subscribe(List.of("input"));
    while (true) {
      ConsumerRecords<String, String> records = consumer.poll(Duration.ofMillis(100));
      if (records.isEmpty()) continue;
      try {
        copy(records);
      } catch (ProducerFencedException | OutOfOrderSequenceException | TimeoutException fatal) {
        // A commit that has timed out must not be aborted. The next process settles it.
        throw fatal;
      } catch (KafkaException abortable) {
        System.err.println(abortable);
        producer.abortTransaction();
        rewind();
      }
    }
  }

  private void copy(ConsumerRecords<String, String> records) throws InterruptedException {
    producer.beginTransaction();
    for (var record : records) {
      producer.send(new ProducerRecord<>("output", record.partition(), null, record.value()));
    }
    producer.sendOffsetsToTransaction(records.nextOffsets(), consumer.groupMetadata());
    Thread.sleep(WORK_MS);
    producer.commitTransaction();
  }

  private void rewind() {
    var committed = consumer.committed(consumer.assignment());
    for (var partition : consumer.assignment()) {
      var offset = committed.get(partition);
      if (offset == null) consumer.seekToBeginning(List.of(partition));
      else consumer.seek(partition, offset.offset());
    }
  }

  private static void exitWithParent() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException error) {
      System.err.println(error);
    }
    Runtime.getRuntime().halt(0);
  }
}
