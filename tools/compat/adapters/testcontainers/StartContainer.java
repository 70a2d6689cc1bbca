import java.io.IOException;
import java.time.Duration;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.kafka.ConfluentKafkaContainer;
import org.testcontainers.kafka.KafkaContainer;
import org.testcontainers.utility.DockerImageName;

/**
 * Starts the image with one of Testcontainers' Kafka classes, prints the container's id and its
 * bootstrap address, and removes the container when stdin closes. The arguments are the name of the
 * image that is replaced, and the name of the image under test.
 */
public class StartContainer {
  /** The default of one minute is too short for a busy build machine. */
  private static final Duration STARTUP_TIMEOUT = Duration.ofMinutes(5);

  public static void main(String[] args) throws IOException {
    var image = DockerImageName.parse(args[1]).asCompatibleSubstituteFor(args[0]);
    if (args[0].equals("apache/kafka")) {
      try (var kafka = new KafkaContainer(image)) {
        kafka.withStartupTimeout(STARTUP_TIMEOUT).start();
        serve(kafka, kafka.getBootstrapServers());
      }
    } else {
      try (var kafka = new ConfluentKafkaContainer(image)) {
        kafka.withStartupTimeout(STARTUP_TIMEOUT).start();
        serve(kafka, kafka.getBootstrapServers());
      }
    }
  }

  private static void serve(GenericContainer<?> container, String bootstrap) throws IOException {
    System.out.println(container.getContainerId() + " " + bootstrap);
    System.in.readAllBytes();
  }
}
