import { join } from "node:path";
import { createCluster } from "@sordini/testing";
import { expect, onTestFinished, test, vi } from "vitest";

const tracingHook = `
  import { registerHooks } from "node:module";
  registerHooks({
    load(url, context, next) {
      if (url.endsWith("/kafka-listener/src/index.ts")) console.error("Loaded the Kafka listener");
      return next(url, context);
    },
  });
`;

test("a broker loads the Kafka listener before its first client connects", async () => {
  vi.stubEnv("NODE_OPTIONS", `--import=data:text/javascript,${encodeURIComponent(tracingHook)}`);
  const lines: string[] = [];
  const cluster = await createCluster({
    brokers: 1,
    onLogLine: (_, line) => void lines.push(line),
  });
  onTestFinished(() => cluster.close());
  await cluster.node(1).start({ program: join(import.meta.dirname, "../bin/server.js") });
  await expect.poll(() => lines).toContain("Loaded the Kafka listener");
});
