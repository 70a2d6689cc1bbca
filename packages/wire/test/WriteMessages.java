import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.common.protocol.MessageUtil;

/**
 * Reads one JSON message per line, encodes it with Kafka's own code and prints the bytes in hex.
 */
public class WriteMessages {
    public static void main(String[] arguments) throws Exception {
        var lines = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        var json = new ObjectMapper();
        for (var line = lines.readLine(); line != null; line = lines.readLine()) {
            var input = json.readTree(line);
            var version = (short) input.get("version").asInt();
            var converter = Class.forName(
                    "org.apache.kafka.common.message." + input.get("name").asText() + "DataJsonConverter");
            var read = converter.getMethod("read", JsonNode.class, short.class);
            var message = (Message) read.invoke(null, input.get("fields"), version);
            var bytes = MessageUtil.toByteBufferAccessor(message, version).buffer();
            var written = new byte[bytes.remaining()];
            bytes.get(written);
            System.out.println(HexFormat.of().formatHex(written));
        }
    }
}
