import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Properties;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.state.KeyValueStore;

/** The application of `app.ts` in Kafka Streams, with RocksDB and the default cache. */
public class TotalsApp {
  public static class Order {
    public long id;
    public String item;
    public int quantity;
    public long cents;
  }

  public static class Totals {
    public long count;
    public long sumCents;
    public long maxCents;
    public String lastItem = "";

    Totals add(Order order) {
      count++;
      sumCents += order.cents;
      maxCents = Math.max(maxCents, order.cents);
      lastItem = order.item;
      return this;
    }
  }

  /** The arguments are the bootstrap address, and the app's name, input, state directory and role. */
  public static void main(String[] args) throws IOException {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", args[0]);
    settings.put("application.id", args[1]);
    settings.put("state.dir", args[3]);
    settings.put("processing.guarantee", "exactly_once_v2");
    settings.put("commit.interval.ms", "100");

    StreamsBuilder builder = new StreamsBuilder();
    if (args[4].equals("windows")) addWindows(builder, args[2], args[1] + "-output");
    else addTotals(builder, args[2], args[1] + "-output");

    KafkaStreams streams = new KafkaStreams(builder.build(), settings);
    streams.setStateListener(
        (state, previous) -> {
          if (state == KafkaStreams.State.ERROR) Runtime.getRuntime().halt(1);
        });
    streams.start();
    // The pipe also closes if the benchmark dies, so this process cannot outlive it.
    System.in.readAllBytes();
    System.exit(0);
  }

  private static void addTotals(StreamsBuilder builder, String input, String output) {
    Serde<Totals> totals = json(Totals.class);
    builder
        .stream(input, Consumed.with(Serdes.String(), json(Order.class)))
        .groupByKey()
        .aggregate(
            Totals::new,
            (key, order, sum) -> sum.add(order),
            Materialized.<String, Totals, KeyValueStore<Bytes, byte[]>>as("totals")
                .withKeySerde(Serdes.String())
                .withValueSerde(totals))
        .toStream()
        .to(output, Produced.with(Serdes.String(), totals));
  }

  /**
   * Stream time follows the fastest partition, so a short grace period would drop much of the
   * backlog, and save the work for it. This one covers the whole input. No window closes, so the
   * app writes the updates that leave its cache instead of final results.
   */
  private static void addWindows(StreamsBuilder builder, String input, String output) {
    Serde<Order> orders = json(Order.class);
    Serde<Totals> totals = json(Totals.class);
    builder
        .stream(
            input,
            Consumed.with(Serdes.String(), orders))
        .groupBy((key, order) -> order.item, Grouped.with(Serdes.String(), orders))
        .windowedBy(TimeWindows.ofSizeAndGrace(Duration.ofMinutes(1), Duration.ofHours(12)))
        .aggregate(
            Totals::new,
            (key, order, sum) -> sum.add(order),
            Materialized.with(Serdes.String(), totals))
        .toStream((window, sum) -> window.key())
        .to(output, Produced.with(Serdes.String(), totals));
  }

  private static <T> Serde<T> json(Class<T> type) {
    ObjectMapper mapper = new ObjectMapper();
    ObjectReader reader = mapper.readerFor(type);
    ObjectWriter writer = mapper.writerFor(type);
    return Serdes.serdeFrom(
        (topic, value) -> {
          try {
            return value == null ? null : writer.writeValueAsBytes(value);
          } catch (IOException error) {
            throw new UncheckedIOException(error);
          }
        },
        (topic, bytes) -> {
          try {
            return bytes == null ? null : reader.<T>readValue(bytes);
          } catch (IOException error) {
            throw new UncheckedIOException(error);
          }
        });
  }
}
