import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.*;
import java.util.function.Predicate;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Bytes;
import org.apache.kafka.streams.*;
import org.apache.kafka.streams.kstream.*;
import org.apache.kafka.streams.processor.StateStore;
import org.apache.kafka.streams.processor.api.*;
import org.apache.kafka.streams.processor.api.Record;
import org.apache.kafka.streams.processor.internals.NoOpProcessorWrapper;
import org.apache.kafka.streams.state.*;
import org.apache.kafka.streams.state.internals.*;

/**
 * Reads one case from each line of stdin, runs it in TopologyTestDriver, and writes its trace as
 * one line to stdout. cases.ts defines both formats, and callbacks.ts has the same callbacks.
 */
public class StreamsOracle {
  static final Serde<String> TEXT = Serdes.String();
  static final Duration FOREVER = Duration.ofDays(100_000);

  /** The names of the differences in differences.ts that this run removes. Usually it is empty. */
  final Set<String> adjustments = new HashSet<>();
  final Map<String, KStream<String, String>> streams = new HashMap<>();
  final Map<String, KTable<String, String>> tables = new HashMap<>();
  final Map<String, List<List<Object>>> trace = new LinkedHashMap<>();
  StreamsBuilder builder;
  int step;

  public static void main(String[] arguments) throws Exception {
    var json = new ObjectMapper();
    var lines = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = lines.readLine()) != null; ) {
      System.out.println(json.writeValueAsString(new StreamsOracle().run(json.readTree(line))));
    }
  }

  Object run(JsonNode testCase) {
    for (JsonNode name : testCase.path("adjustments")) adjustments.add(name.asText());
    var settings = new Properties();
    settings.put("application.id", "oracle");
    settings.put("bootstrap.servers", "unused:0");
    settings.put("statestore.cache.max.bytes", 0);
    settings.put("default.key.serde", Serdes.StringSerde.class);
    settings.put("default.value.serde", Serdes.StringSerde.class);
    settings.put("processor.wrapper.class", AdjustedJoins.class);
    settings.put("adjustments", adjustments);
    builder = new StreamsBuilder(new TopologyConfig(new StreamsConfig(settings)));
    for (JsonNode node : testCase.get("nodes")) add(new Node(node));
    try (var driver = new TopologyTestDriver(builder.build(), settings)) {
      for (JsonNode record : testCase.get("records")) {
        String key = record.get(1).textValue();
        driver
            .createInputTopic(record.get(0).asText(), TEXT.serializer(), TEXT.serializer())
            .pipeInput(key, record.get(2).textValue(), record.get(3).asLong());
        step++;
      }
    }
    return trace;
  }

  void add(Node node) {
    trace.put(node.id(), new ArrayList<>());
    KTable<String, String> table = table(node);
    if (table != null) tables.put(node.id(), table);
    KStream<String, String> stream = table != null ? table.toStream() : stream(node);
    streams.put(node.id(), stream);
    if (!node.json().has("emit")) stream.process(() -> record -> observe(node, record));
  }

  /** Returns null if the node is a stream. */
  KTable<String, String> table(Node node) {
    var stream = streams.get(node.input(0));
    var table = tables.get(node.input(0));
    var other = tables.get(node.input(1));
    return switch (node.text("op")) {
      case "table" -> builder.table(node.id(), keyValueStore(node, TEXT));
      case "toTable" -> stream.toTable(keyValueStore(node, TEXT));
      case "tableMap" -> table.mapValues(node::map);
      case "tableFilter" -> table.filter(node::accepts);
      case "tableJoin" -> node.is("isLeft")
          ? table.leftJoin(other, node::joinOrDelete)
          : table.join(other, node::joinOrDelete);
      case "aggregate" -> aggregate(node, group(stream));
      default -> null;
    };
  }

  KTable<String, String> aggregate(Node node, KGroupedStream<String, String> grouped) {
    KTable<String, ?> table = node.counts()
        ? grouped.count(keyValueStore(node, Serdes.Long()))
        : grouped.aggregate(() -> "", node::add, keyValueStore(node, TEXT));
    if (!adjustments.contains("initial-as-old-value")) return table.mapValues(v -> v.toString());
    // A materialized table takes its old values from its own store.
    var copy = Stores.inMemoryKeyValueStore(node.id() + "-copy");
    return table.mapValues(v -> v.toString(), configure(Materialized.as(copy), TEXT));
  }

  KStream<String, String> stream(Node node) {
    var stream = streams.get(node.input(0));
    var table = tables.get(node.input(1));
    return switch (node.text("op")) {
      case "stream" -> builder
          .<String, String>stream(node.id())
          .filter((key, value) -> value != null || node.is("tombstones"));
      case "map", "mapAsync" -> stream.mapValues(node::map);
      case "filter" -> stream.filter(node::accepts);
      case "flatMap" -> stream.flatMapValues(node::flatMap);
      case "merge" -> adjustments.contains("self-merge")
          ? stream.merge(streams.get(node.input(1)).filter((key, value) -> true))
          : stream.merge(streams.get(node.input(1)));
      case "changes" -> tables.get(node.input(0)).toStream();
      case "keyBy" -> stream
          .selectKey(node::newKey)
          .filter((key, value) -> key != null || !adjustments.contains("null-key-in-repartition"))
          .repartition(Repartitioned.with(TEXT, TEXT).withName(node.id()));
      case "streamTableJoin" -> node.is("isLeft")
          ? stream.leftJoin(table, node::join)
          : stream.join(table, node::join);
      case "streamJoin" -> streamJoin(node);
      case "timeWindow" -> withoutWindows(node, timeWindow(node));
      case "sessionWindow" -> withoutWindows(node, sessionWindow(node));
      default -> throw new IllegalArgumentException("Unknown operator: " + node.json());
    };
  }

  KStream<String, String> streamJoin(Node node) {
    var left = streams.get(node.input(0));
    var right = streams.get(node.input(1));
    var windows = JoinWindows.ofTimeDifferenceAndGrace(node.ms("beforeMs"), node.ms("graceMs"))
        .after(node.ms("afterMs"));
    var stores = adjustments.contains("join-retention")
        ? new JoinStoresWithSharedTime()
        : BuiltInDslStoreSuppliers.IN_MEMORY;
    var options = StreamJoined.with(TEXT, TEXT, TEXT)
        .withName(node.id())
        .withDslStoreSuppliers(stores)
        .withLoggingDisabled();
    return node.is("isLeft")
        ? left.leftJoin(right, node::join, windows, options)
        : left.join(right, node::join, windows, options);
  }

  KTable<Windowed<String>, ?> timeWindow(Node node) {
    var windows = TimeWindows.ofSizeAndGrace(node.ms("sizeMs"), node.ms("graceMs"))
        .advanceBy(node.ms("advanceMs"));
    var windowed = windowInput(node).windowedBy(windows).emitStrategy(node.emitStrategy());
    // With the default retention, Kafka's stores can expire a window before it is emitted.
    var store = Stores.inMemoryWindowStore(node.id(), FOREVER, node.ms("sizeMs"), false);
    return node.counts()
        ? windowed.count(configure(Materialized.as(store), Serdes.Long()))
        : windowed.aggregate(() -> "", node::add, configure(Materialized.as(store), TEXT));
  }

  KTable<Windowed<String>, ?> sessionWindow(Node node) {
    var windows = SessionWindows.ofInactivityGapAndGrace(node.ms("gapMs"), node.ms("graceMs"));
    var windowed = windowInput(node).windowedBy(windows).emitStrategy(node.emitStrategy());
    long retentionMs = windows.inactivityGap() + windows.gracePeriodMs();
    if (adjustments.contains("session-retention")) retentionMs++;
    var store = sessionStore(node.id(), retentionMs);
    return node.counts()
        ? windowed.count(configure(Materialized.as(store), Serdes.Long()))
        : windowed.aggregate(
            () -> "", node::add, node::merge, configure(Materialized.as(store), TEXT));
  }

  KGroupedStream<String, String> windowInput(Node node) {
    boolean dropsNulls = adjustments.contains("null-value-in-window");
    return group(streams.get(node.input(0)).filter((key, value) -> value != null || !dropsNulls));
  }

  /** Recovers the plain key. `selectKey` would make Kafka add repartition topics downstream. */
  @SuppressWarnings({"unchecked", "rawtypes"})
  KStream<String, String> withoutWindows(Node node, KTable<Windowed<String>, ?> table) {
    FixedKeyProcessorSupplier supplier = () -> new ContextualFixedKeyProcessor() {
      public void process(FixedKeyRecord record) {
        var key = (Windowed<String>) record.key();
        var value = Objects.toString(record.value(), null);
        var plain = new Record<>(key.key(), value, record.timestamp());
        observe(node, plain, key.window().start(), key.window().end());
        context().forward(InternalFixedKeyRecordFactory.create(plain));
      }
    };
    return table.toStream().processValues(supplier);
  }

  void observe(Node node, Record<String, String> record, Long... window) {
    var output = new ArrayList<Object>();
    Collections.addAll(output, step, record.key(), record.value(), record.timestamp());
    Collections.addAll(output, window);
    trace.get(node.id()).add(output);
  }

  static KGroupedStream<String, String> group(KStream<String, String> stream) {
    return stream.groupByKey(Grouped.with(TEXT, TEXT));
  }

  static <V> Materialized<String, V, KeyValueStore<Bytes, byte[]>> keyValueStore(
      Node node, Serde<V> values) {
    return configure(Materialized.as(Stores.inMemoryKeyValueStore(node.id())), values);
  }

  static <V, S extends StateStore> Materialized<String, V, S> configure(
      Materialized<String, V, S> store, Serde<V> values) {
    return store.withKeySerde(TEXT).withValueSerde(values).withLoggingDisabled();
  }

  /**
   * Kafka's in-memory store deletes a closed session before it is emitted, and RocksDB is too slow
   * for this test. Like RocksDB, this store only hides expired sessions from lookups by key.
   */
  static SessionBytesStoreSupplier sessionStore(String name, long retentionMs) {
    return new InMemorySessionBytesStoreSupplier(name, retentionMs) {
      public SessionStore<Bytes, byte[]> get() {
        return new InMemorySessionStore(name, FOREVER.toMillis(), metricsScope()) {
          long timeMs = -1;

          public void put(Windowed<Bytes> session, byte[] aggregate) {
            timeMs = Math.max(timeMs, session.window().end());
            super.put(session, aggregate);
          }

          public KeyValueIterator<Windowed<Bytes>, byte[]> findSessions(
              Bytes key, long fromMs, long toMs) {
            return super.findSessions(key, Math.max(fromMs, timeMs - retentionMs + 1), toMs);
          }
        };
      }
    };
  }

  /** Keeps the records of both sides of a join until the time of either has passed them. */
  static class JoinStoresWithSharedTime extends BuiltInDslStoreSuppliers.InMemoryDslStoreSuppliers {
    long timeMs = -1;

    public WindowBytesStoreSupplier windowStore(DslWindowParams options) {
      String name = options.name();
      long retentionMs = options.retentionPeriod().toMillis();
      long sizeMs = options.windowSize().toMillis();
      return new InMemoryWindowBytesStoreSupplier(name, retentionMs, sizeMs, true) {
        public WindowStore<Bytes, byte[]> get() {
          return new InMemoryWindowStore(name, FOREVER.toMillis(), sizeMs, true, metricsScope()) {
            public void put(Bytes key, byte[] value, long atMs) {
              if (value != null) timeMs = Math.max(timeMs, atMs);
              super.put(key, value, atMs);
            }

            public WindowStoreIterator<byte[]> fetch(Bytes key, long fromMs, long toMs) {
              return super.fetch(key, Math.max(fromMs, timeMs - retentionMs), toMs);
            }
          };
        }
      };
    }
  }

  /** Wraps both sides of each join of two streams, whose rules Kafka has no settings for. */
  public static class AdjustedJoins extends NoOpProcessorWrapper {
    /** The time of each join, by the clock that its two sides share. */
    final Map<Object, Long> times = new IdentityHashMap<>();
    /** By names such as "n4-this". */
    final Map<String, JoinSide> sides = new HashMap<>();
    Set<?> adjustments;

    public void configure(Map<String, ?> settings) {
      adjustments = (Set<?>) settings.get("adjustments");
    }

    public <A, B, C, D> WrappedProcessorSupplier<A, B, C, D> wrapProcessorSupplier(
        String name, ProcessorSupplier<A, B, C, D> supplier) {
      if (!name.matches(".*-(this|other)-(join|windowed)")) {
        return ProcessorWrapper.asWrapped(supplier);
      }
      String side = name.replaceAll("-outer|-join|-windowed", "");
      return ProcessorWrapper.asWrapped(new ProcessorSupplier<>() {
        public Set<StoreBuilder<?>> stores() { return supplier.stores(); }

        public Processor<A, B, C, D> get() {
          var own = supplier.get();
          if (name.endsWith("-windowed")) {
            if (!adjustments.contains("late-in-left-join")) return own;
            return new Guarded<>(own, record -> !sides.get(side).hides(record));
          }
          sides.put(side, new JoinSide(supplier, own, times));
          if (!adjustments.contains("unmatched-timing")) return own;
          return new PunctualJoin<>(own, new Field(supplier, "joinGraceMs").<Long>get());
        }
      });
    }
  }

  record Guarded<A, B, C, D>(Processor<A, B, C, D> next, Predicate<Record<A, B>> accepts)
      implements Processor<A, B, C, D> {
    public void init(ProcessorContext<C, D> context) { next.init(context); }

    public void process(Record<A, B> record) {
      if (accepts.test(record)) next.process(record);
    }
  }

  /** Finds the late records of one side of a left join, before Kafka buffers and joins them. */
  record JoinSide(Object supplier, Object join, Map<Object, Long> times) {
    boolean hides(Record<?, ?> record) {
      boolean isLeftJoin = new Field(join, "outerJoinStore").<Optional<?>>get().isPresent();
      return isLeftJoin && record.key() != null && record.value() != null && isLate(record);
    }

    boolean isLate(Record<?, ?> record) {
      long atMs = record.timestamp();
      long timeMs = times.merge(new Field(join, "sharedTimeTracker").get(), atMs, Math::max);
      long beforeMs = new Field(supplier, "joinBeforeMs").get();
      long afterMs = new Field(supplier, "joinAfterMs").get();
      long graceMs = new Field(supplier, "joinGraceMs").get();
      if (atMs + afterMs + graceMs >= timeMs) return false;
      if (atMs + beforeMs + afterMs + graceMs < timeMs) return true;
      if (!new Field(supplier, "outer").<Boolean>get()) return false;
      WindowStore<Object, ?> others = new Field(join, "otherWindowStore").get();
      long fromMs = Math.max(0, atMs - beforeMs);
      try (var partners = others.fetch(record.key(), fromMs, atMs + afterMs)) {
        return !partners.hasNext();
      }
    }
  }

  /**
   * Turns off the shortcuts that make a left join emit an unmatched record before or after its
   * window and grace period end, by editing the join's clock.
   */
  record PunctualJoin<A, B, C, D>(Processor<A, B, C, D> join, long graceMs)
      implements Processor<A, B, C, D> {
    public void init(ProcessorContext<C, D> context) { join.init(context); }

    public void process(Record<A, B> record) {
      Object clock = new Field(join, "sharedTimeTracker").get();
      var streamTime = new Field(clock, "streamTime");
      long timeMs = streamTime.get();
      // Kafka looks for unmatched records only if `minTime` is old, and often sets it too high.
      new Field(clock, "minTime").set(Long.MIN_VALUE);
      // Kafka ignores the grace period when it decides that a new record's window has closed.
      if (record.timestamp() < timeMs) streamTime.set(timeMs - graceMs);
      join.process(record);
      // Kafka advances the time even for a record that it skips.
      boolean isSkipped = record.key() == null || record.value() == null;
      streamTime.set(isSkipped ? timeMs : Math.max(timeMs, record.timestamp()));
    }
  }

  /** A private field of an object. */
  record Field(Object owner, String name) {
    @SuppressWarnings("unchecked")
    <T> T get() {
      try {
        return (T) find().get(owner);
      } catch (IllegalAccessException error) {
        throw new IllegalStateException(error);
      }
    }

    void set(long value) {
      try {
        find().setLong(owner, value);
      } catch (IllegalAccessException error) {
        throw new IllegalStateException(error);
      }
    }

    java.lang.reflect.Field find() {
      for (Class<?> type = owner.getClass(); type != null; type = type.getSuperclass()) {
        for (var field : type.getDeclaredFields()) {
          if (field.getName().equals(name) && field.trySetAccessible()) return field;
        }
      }
      throw new IllegalStateException(owner.getClass() + " has no field " + name);
    }
  }

  /** The options and the callbacks of one node of a case. */
  record Node(JsonNode json) {
    String id() { return text("id"); }
    String input(int index) { return json.get("inputs").path(index).textValue(); }
    String text(String name) { return json.get(name).asText(); }
    boolean is(String name) { return json.get(name).asBoolean(); }
    Duration ms(String name) { return Duration.ofMillis(json.get(name).asLong()); }
    boolean counts() { return text("aggregator").equals("count"); }

    EmitStrategy emitStrategy() {
      boolean isClosed = text("emit").equals("closed");
      return isClosed ? EmitStrategy.onWindowClose() : EmitStrategy.onWindowUpdate();
    }

    String map(String key, String value) {
      return draw(key + value, 8) == 0 ? null : shorten(value + "." + key);
    }

    boolean accepts(String key, String value) {
      return draw(key + value, 4) != 0;
    }

    List<String> flatMap(String key, String value) {
      return Arrays.asList(value, shorten(value + "'"), null).subList(0, draw(key + value, 4));
    }

    String newKey(String key, String value) {
      return Arrays.asList("a", "a", "a", "b", "b", "b", "c", null).get(draw(key + value, 8));
    }

    String add(String key, String value, String aggregate) {
      boolean deletes = text("aggregator").equals("deleting") && draw(key + value, 4) == 0;
      return deletes ? null : shorten(aggregate + value);
    }

    String merge(String key, String earlier, String later) {
      return earlier.isEmpty() ? later : shorten(earlier + "|" + later);
    }

    String join(String left, String right) {
      return shorten(left + (right == null ? "?" + id() : "&" + right));
    }

    String joinOrDelete(String left, String right) {
      return draw(left + "" + right, 8) == 0 ? null : join(left, right);
    }

    int draw(String text, int bound) {
      return (hash(text) + json.get("salt").asInt()) % bound;
    }

    static String shorten(String text) {
      if (text.length() <= 10) return text;
      return Integer.toString(hash(text), 36) + "~" + text.substring(text.length() - 4);
    }

    static int hash(String text) {
      return text.chars().reduce(0, (hash, code) -> (hash * 131 + code) % 46_649);
    }
  }
}
