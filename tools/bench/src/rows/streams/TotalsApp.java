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
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.Materialized;
import org.apache.kafka.streams.kstream.Produced;
import org.apache.kafka.streams.kstream.StreamJoined;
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

  /** The arguments are the bootstrap address, and the app's name, state directory and inputs. */
  public static void main(String[] args) throws IOException {
    Properties settings = new Properties();
    settings.put("bootstrap.servers", args[0]);
    settings.put("application.id", args[1]);
    settings.put("state.dir", args[2]);
    settings.put("processing.guarantee", "exactly_once_v2");
    settings.put("commit.interval.ms", "100");

    StreamsBuilder builder = new StreamsBuilder();
    if (args.length > 4) addJoin(builder, args[3], args[4], args[1] + "-output");
    else addTotals(builder, args[3], args[1] + "-output");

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

  private static void addJoin(StreamsBuilder builder, String left, String right, String output) {
    Serde<Order> orders = json(Order.class);
    builder
        .stream(left, Consumed.with(Serdes.String(), orders))
        .join(
            builder.stream(right, Consumed.with(Serdes.String(), orders)),
            (Order first, Order second) -> new Totals().add(second),
            JoinWindows.ofTimeDifferenceAndGrace(Duration.ofMinutes(1), Duration.ofSeconds(1)),
            StreamJoined.with(Serdes.String(), orders, orders))
        .to(output, Produced.with(Serdes.String(), json(Totals.class)));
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
