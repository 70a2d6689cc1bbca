import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { withForwardSlashes } from "@sordini/platform";
import { readBootstrap } from "@sordini/server-config/bootstrap-file";
import { readConfig } from "@sordini/server-config/read";
import { expect, onTestFinished, test } from "vitest";
import { formatStorage } from "../src/format.ts";

test.each(["data/__cluster_metadata-0", "metadata"])(
  "a controller that has lost %s joins the quorum instead of founding it again",
  async (lost) => {
    const home = mkdtempSync(join(tmpdir(), "sordini-format-"));
    onTestFinished(() => rmSync(home, { recursive: true }));
    const settings = [
      "process.roles=broker,controller",
      "node.id=1",
      "listeners=PLAINTEXT://127.0.0.1:9092,CONTROLLER://127.0.0.1:9093",
      "controller.quorum.bootstrap.servers=127.0.0.1:9093,127.0.0.1:9094",
      `log.dirs=${withForwardSlashes(join(home, "data"))}`,
      ...(lost === "metadata" ? [`metadata.log.dir=${withForwardSlashes(join(home, lost))}`] : []),
    ];
    const sources = { configFile: join(home, "server.properties"), environment: {}, overrides: [] };
    writeFileSync(sources.configFile, settings.join("\n"));
    await formatStorage(sources, {
      clusterId: "one",
      quorum: { kind: "standalone" },
      scramUsers: ["SCRAM-SHA-256=[name=alice,password=secret]"],
    });
    expect(readConfig(sources).config.voters).toMatchObject([{ nodeId: 1 }]);

    rmSync(join(home, lost), { recursive: true });
    const { config } = readConfig(sources);
    expect(config.voters).toEqual([]);
    expect(readBootstrap(config)).toBeNull();
  },
);
