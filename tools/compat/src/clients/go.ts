import { join } from "node:path";
import type { ClientUnderTest, Partitioner } from "../adapter.ts";
import { adaptersDirectory, installDirectory, run } from "./install.ts";
import { openStdioAdapter } from "./stdio-adapter.ts";

interface GoClient {
  readonly name: string;
  readonly module: string;
  readonly partitioner: Partitioner;
  readonly isIdempotent: boolean;
}

/** Describes a Go client. Its version is pinned in `adapters/go/go.mod`. */
function goClient({ name, module, partitioner, isIdempotent }: GoClient): ClientUnderTest {
  const directory = join(adaptersDirectory, "go");
  return {
    name,
    partitioner,
    isIdempotent,
    async prepare() {
      const program = join(installDirectory("go"), name);
      await run("go", ["build", "-o", program, `./${name}`], { directory });
      const version = await run("go", ["list", "-m", "-f", "{{.Version}}", module], { directory });
      return {
        version: version.trim().replace("v", ""),
        open: async (bootstrap) => openStdioAdapter([program], bootstrap),
      };
    },
  };
}

export const franzGo = goClient({
  name: "franz-go",
  module: "github.com/twmb/franz-go",
  partitioner: "murmur2",
  isIdempotent: true,
});

export const sarama = goClient({
  name: "sarama",
  module: "github.com/IBM/sarama",
  partitioner: "fnv1a",
  isIdempotent: true,
});

export const kafkaGo = goClient({
  name: "kafka-go",
  module: "github.com/segmentio/kafka-go",
  partitioner: "fnv1a",
  isIdempotent: false,
});
