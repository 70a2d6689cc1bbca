import { mkdtempDisposableSync, readdirSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { supports } from "@sordini/platform";
import { expect, onTestFinished, test } from "vitest";
import { startCluster } from "../src/index.ts";

test("a node runs in a path like those of Windows, and stops cleanly without signals", async () => {
  const { signals } = supports;
  Object.assign(supports, { signals: false });
  onTestFinished(() => void Object.assign(supports, { signals }));
  using temporary = mkdtempDisposableSync(join(tmpdir(), "sordini-"));
  const directory = join(temporary.path, "a\\users\\Zoë Smith");
  await using cluster = await startCluster({ brokers: 1, dataDirectory: directory });
  const node = cluster.node(1);
  expect(readdirSync(node.dataDirectory)).toContain("meta.properties");
  expect(() => node.signal("SIGSTOP")).toThrow("Use stop() or kill()");
  expect(await node.stop()).toBe(0);
});
