import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.regex.Pattern;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import kafka.tools.StorageTool;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.Exit;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.storage.internals.log.LogConfig;

/**
 * Runs Kafka nodes one after another in one JVM. It reads the commands `start FILE`, `values
 * ADDRESS` and `stop`, one on each line, and responds to each with a line of JSON.
 */
public class SettingsOracle {
  static final ObjectMapper JSON = new ObjectMapper();
  static Properties properties;
  static KafkaRaftServer server;

  public static void main(String[] arguments) throws Exception {
    Exit.Procedure fail = (code, message) -> { throw new IllegalStateException(message); };
    Exit.setExitProcedure(fail);
    Exit.setHaltProcedure(fail);
    var input = new BufferedReader(new InputStreamReader(System.in));
    for (String line; (line = input.readLine()) != null; ) {
      String[] words = line.split(" ", 2);
      Object response = switch (words[0]) {
        case "start" -> start(words[1]);
        case "values" -> acceptedValues(words[1]);
        default -> stop();
      };
      System.out.println(JSON.writeValueAsString(response));
    }
    Runtime.getRuntime().halt(0);
  }

  /** Returns null if the node has started, and otherwise the reason for the failure. */
  static String start(String file) {
    try {
      properties = Utils.loadProps(file);
      String[] format = {"format", "-t", "MkU3OEVBNTcwNTJENDM2Qk", "-c", file};
      StorageTool.execute(format, new PrintStream(OutputStream.nullOutputStream()));
      server = new KafkaRaftServer(KafkaConfig.fromProps(properties, false), Time.SYSTEM);
      server.startup();
      return null;
    } catch (Throwable error) {
      stop();
      while (error.getCause() != null) error = error.getCause();
      return error.toString();
    }
  }

  static Object stop() {
    if (server != null) server.shutdown();
    server = null;
    return null;
  }

  /** Tries values for every setting. Returns the accepted ones by `SCOPE KEY`. */
  static Map<String, List<String>> acceptedValues(String address) throws Exception {
    var accepted = new TreeMap<String, List<String>>();
    try (var admin = Admin.create(Map.<String, Object>of("bootstrap.servers", address))) {
      admin.createTopics(List.of(new NewTopic("t", 1, (short) 1))).all().get();
      var resources = Map.of(
          "broker", new ConfigResource(ConfigResource.Type.BROKER, "1"),
          "cluster", new ConfigResource(ConfigResource.Type.BROKER, ""),
          "topic", new ConfigResource(ConfigResource.Type.TOPIC, "t"),
          "group", new ConfigResource(ConfigResource.Type.GROUP, "g"));
      for (String scope : List.of("file", "broker", "cluster", "topic", "group")) {
        ConfigDef definitions = switch (scope) {
          case "topic" -> LogConfig.configDefCopy();
          case "group" -> GroupConfig.CONFIG_DEF;
          default -> AbstractKafkaConfig.CONFIG_DEF;
        };
        for (var key : definitions.configKeys().values()) {
          for (String name : namesOf(scope, key.name)) {
            for (String value : candidates(key)) {
              boolean isAccepted = scope.equals("file")
                  ? isValidInFile(name, value)
                  : canAlter(admin, resources.get(scope), new ConfigEntry(name, value));
              if (!isAccepted) continue;
              accepted.computeIfAbsent(scope + " " + name, each -> new ArrayList<>()).add(value);
            }
          }
        }
      }
    }
    return accepted;
  }

  static List<String> namesOf(String scope, String key) {
    boolean takesPrefix = key.matches(
        "(ssl|sasl|principal)\\..*|max.connection(s|.creation.rate)|num.network.threads|.*reauth.ms");
    if (!takesPrefix || scope.equals("cluster")) return List.of(key);
    return List.of(key, "listener.name.apps." + key);
  }

  /** Returns the default, the bounds or choices of the validator, and the extremes of the type. */
  static Set<String> candidates(ConfigDef.ConfigKey key) {
    var values = new TreeSet<>(switch (key.type) {
      case BOOLEAN -> List.of("true", "false");
      case SHORT -> List.of("-1", "0", "1", "32767");
      case INT -> List.of("-1", "0", "1", "2147483647");
      case LONG, DOUBLE -> List.of("-1", "0", "1", "9223372036854775807");
      default -> List.of("", "text");
    });
    if (key.hasDefault() && key.defaultValue != null) {
      values.add(ConfigDef.convertToString(key.defaultValue, key.type));
    }
    Pattern.compile("(?<=[\\[,]) ?([-\\w]+)(?=[,\\]])")
        .matcher(String.valueOf(key.validator))
        .results()
        .forEach(match -> values.add(match.group(1)));
    // Kafka validates a prefixed value only when it opens the listener.
    var definition = new ConfigDef().define(key);
    values.removeIf(value ->
        !definition.validate(Map.of(key.name, value)).get(0).errorMessages().isEmpty());
    return values;
  }

  static boolean isValidInFile(String key, String value) {
    var changed = (Properties) properties.clone();
    changed.put(key, value);
    try {
      KafkaConfig.fromProps(changed, false);
      return true;
    } catch (RuntimeException refused) {
      return false;
    }
  }

  static boolean canAlter(Admin admin, ConfigResource resource, ConfigEntry entry) throws Exception {
    Collection<AlterConfigOp> changes = List.of(new AlterConfigOp(entry, AlterConfigOp.OpType.SET));
    var options = new AlterConfigsOptions().validateOnly(true);
    try {
      admin.incrementalAlterConfigs(Map.of(resource, changes), options).all().get();
      return true;
    } catch (ExecutionException refused) {
      if (refused.getCause() instanceof RetriableException) throw refused;
      return false;
    }
  }
}
