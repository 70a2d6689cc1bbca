import { join } from "node:path";
import type { ClientUnderTest, Partitioner } from "../adapter.ts";
import { adaptersFolder, installFolder, run } from "./install.ts";
import { openPiped } from "./stdio-adapter.ts";

interface GoClient {
  readonly name: string;
  readonly module: string;
  readonly partitioner: Partitioner;
  readonly isIdempotent: boolean;
}

/** Versions are those of `adapters/go/go.mod`. */
function goClient({ name, module, partitioner, isIdempotent }: GoClient): ClientUnderTest {
  const folder = join(adaptersFolder, "go");
  return {
    name,
    partitioner,
    isIdempotent,
    async prepare() {
      const program = join(installFolder("go"), name);
      await run("go", ["build", "-o", program, `./${name}`], { folder });
      const version = await run("go", ["list", "-m", "-f", "{{.Version}}", module], { folder });
      return {
        version: version.trim().replace("v", ""),
        open: async (bootstrap) => openPiped([program], bootstrap),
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
