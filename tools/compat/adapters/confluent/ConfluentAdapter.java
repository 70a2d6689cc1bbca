import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.DescriptorProtos.FileDescriptorSet;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import io.confluent.kafka.schemaregistry.CompatibilityPolicy;
import io.confluent.kafka.schemaregistry.ParsedSchema;
import io.confluent.kafka.schemaregistry.avro.AvroSchema;
import io.confluent.kafka.schemaregistry.client.rest.entities.SchemaReference;
import io.confluent.kafka.schemaregistry.json.JsonSchema;
import io.confluent.kafka.schemaregistry.protobuf.ProtobufSchema;
import io.confluent.kafka.serializers.protobuf.KafkaProtobufDeserializer;
import io.confluent.kafka.serializers.protobuf.KafkaProtobufSerializer;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.Map;

/** Drives Confluent's parsers and its Protobuf serde. src/clients/stdio-adapter.ts describes the protocol. */
public class ConfluentAdapter {
  static final ObjectMapper json = new ObjectMapper();

  public static void main(String[] arguments) throws Exception {
    var input = new BufferedReader(new InputStreamReader(System.in, "UTF-8"));
    for (String line; (line = input.readLine()) != null; ) {
      System.out.write(json.writeValueAsBytes(handle(json.readTree(line))));
      System.out.println();
    }
    System.exit(0);
  }

  static Map<String, Object> handle(JsonNode request) {
    try {
      return switch (request.get("operation").asText()) {
        case "verdict" -> Map.of("result", verdict(request));
        case "encode" -> Map.of("result", encode(request));
        case "decode" -> Map.of("result", decode(request));
        default -> Map.of("untested", "The adapter does not implement this operation.");
      };
    } catch (Exception | StackOverflowError error) {
      return Map.of("error", error + ", caused by " + error.getCause());
    }
  }

  /** Makes the calls with which Confluent's server checks a new version under BACKWARD. */
  static String verdict(JsonNode request) {
    ParsedSchema schema;
    try {
      schema = parse(request.get("schema"), true);
      schema.validate(false);
      schema.canonicalString();
    } catch (RuntimeException error) {
      return "invalid";
    }
    if (!request.has("previous")) return "valid";
    var policy = CompatibilityPolicy.valueOf(request.path("policy").asText("STRICT"));
    return schema.isBackwardCompatible(policy, parse(request.get("previous"), false)).isEmpty() ? "compatible" : "incompatible";
  }

  static ParsedSchema parse(JsonNode schema, boolean isNew) {
    var references = new ArrayList<SchemaReference>();
    var texts = new LinkedHashMap<String, String>();
    for (var dependency : schema.get("dependencies")) {
      var name = dependency.get("name").asText();
      references.add(new SchemaReference(name, name, isNew ? 2 : 1));
      texts.put(name, dependency.get("schema").asText());
    }
    var text = schema.get("schema").asText();
    return switch (schema.get("schemaType").asText()) {
      case "AVRO" -> new AvroSchema(text, references, texts, null, isNew);
      case "JSON" -> new JsonSchema(text, references, texts, null);
      default -> new ProtobufSchema(text, references, texts, null, null);
    };
  }

  static byte[] encode(JsonNode request) throws Exception {
    var message = DynamicMessage.newBuilder(typeOf(request));
    JsonFormat.parser().merge(request.get("value").toString(), message);
    try (var serializer = new KafkaProtobufSerializer<Message>()) {
      serializer.configure(settingsOf(request), false);
      return serializer.serialize(request.get("topic").asText(), message.build());
    }
  }

  /** Without descriptors, which stand for generated code, the client parses the schema's text. */
  static Descriptor typeOf(JsonNode request) throws Exception {
    var name = request.get("messageName").asText();
    if (!request.has("descriptors")) return new ProtobufSchema(request.get("schema").asText()).toDescriptor("shop." + name);
    var files = FileDescriptorSet.parseFrom(request.get("descriptors").binaryValue());
    var file = FileDescriptor.buildFrom(files.getFile(0), new FileDescriptor[0]);
    Descriptor type = null;
    for (var part : name.split("\\.")) type = type == null ? file.findMessageTypeByName(part) : type.findNestedTypeByName(part);
    return type;
  }

  static JsonNode decode(JsonNode request) throws Exception {
    try (var deserializer = new KafkaProtobufDeserializer<Message>()) {
      deserializer.configure(settingsOf(request), false);
      var message = deserializer.deserialize(request.get("topic").asText(), request.get("value").binaryValue());
      return json.readTree(JsonFormat.printer().print(message));
    }
  }

  static Map<String, Object> settingsOf(JsonNode request) {
    return Map.of("schema.registry.url", request.get("url").asText(), "normalize.schemas", request.path("normalize").asBoolean());
  }
}
