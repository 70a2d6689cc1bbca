import java.time.Duration;
import java.util.*;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * Prints the records from each group's offsets to the end of its topics.
 * Arguments: the bootstrap address, and then GROUP,ISOLATION,TOPIC,... for each group.
 */
public class ReadRestored {
  public static void main(String[] args) {
    for (int index = 1; index < args.length; index++) {
      var words = List.of(args[index].split(","));
      read(args[0], words.get(0), words.get(1), words.subList(2, words.size()));
    }
  }

  static void read(String bootstrap, String group, String isolation, List<String> topics) {
    Map<String, Object> settings = Map.of(
        "bootstrap.servers", bootstrap,
        "group.id", group,
        "isolation.level", isolation,
        "auto.offset.reset", "earliest");
    var text = new StringDeserializer();
    try (var consumer = new KafkaConsumer<>(settings, text, text)) {
      consumer.subscribe(topics);
      var partitions = topics.stream()
          .flatMap(topic -> consumer.partitionsFor(topic).stream())
          .map(info -> new TopicPartition(info.topic(), info.partition()))
          .toList();
      var ends = consumer.endOffsets(partitions);
      while (!consumer.assignment().containsAll(partitions)
          || partitions.stream().anyMatch(each -> consumer.position(each) < ends.get(each))) {
        for (var record : consumer.poll(Duration.ofMillis(100))) {
          System.out.println(group + " " + record.topic() + "-" + record.partition() + " "
              + record.offset() + " " + record.key() + " " + record.timestamp() + " "
              + record.value());
        }
      }
    }
  }
}
