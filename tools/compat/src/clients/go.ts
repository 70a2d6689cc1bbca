import { join } from "node:path";
import { installDirectory, run } from "@sordini/toolkit/install";
import type { ClientUnderTest, Partitioner } from "../adapter.ts";
import { adaptersDirectory } from "./adapters-directory.ts";
import { openStdioAdapter } from "./stdio-adapter.ts";

interface GoClient {
  readonly name: string;
  readonly module: string;
  readonly partitioner: Partitioner;
  readonly isIdempotent: boolean;
  readonly canReauthenticate: boolean;
}

/** Describes a Go client. Its version is pinned in `adapters/go/go.mod`. */
function goClient(client: GoClient): ClientUnderTest {
  const { name, module, partitioner, isIdempotent, canReauthenticate } = client;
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
        canReauthenticate,
        open: async (bootstrap, security) => openStdioAdapter([program], bootstrap, security),
      };
    },
  };
}

export const franzGo = goClient({
  name: "franz-go",
  module: "github.com/twmb/franz-go",
  partitioner: "murmur2",
  isIdempotent: true,
  canReauthenticate: true,
});

export const sarama = goClient({
  name: "sarama",
  module: "github.com/IBM/sarama",
  partitioner: "fnv1a",
  isIdempotent: true,
  canReauthenticate: true,
});

export const kafkaGo = goClient({
  name: "kafka-go",
  module: "github.com/segmentio/kafka-go",
  partitioner: "fnv1a",
  isIdempotent: false,
  canReauthenticate: false,
});
