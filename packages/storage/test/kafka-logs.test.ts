import { isFailure } from "@sordini/base";
import { MemoryFiles } from "@sordini/storage-testing";
import { expect, test } from "vitest";
import { openLogDirectory } from "../src/index.ts";
import { clusterId, config, directory, openOn, optionsOn } from "./world.ts";

const kafkaDirectories: readonly (readonly [string, readonly string[]])[] = [
  ["topics", ["/data/meta.properties", "/data/orders-0/00000000000000000000.log"]],
  ["metadata", ["/data/__cluster_metadata-0/00000000000000000000.log"]],
  ["a newly formatted directory", ["/data/meta.properties", "/data/bootstrap.checkpoint"]],
  ["checkpoints", ["/data/recovery-point-offset-checkpoint"]],
];

test.each(kafkaDirectories)(
  "a Kafka log directory is rejected and left unchanged: %s",
  async (_, paths) => {
    const files = new MemoryFiles();
    await plant(files, paths);
    const before = files.paths();
    const opened = await openLogDirectory(optionsOn(files));
    expect(isFailure(opened) && opened.message).toMatch(
      /^\/data contains Apache Kafka's logs \(\/data\/\S+\)/,
    );
    expect(files.paths()).toEqual(before);
  },
);

test("unknown files and directories are neither read nor changed", async () => {
  const files = new MemoryFiles();
  const unknownFiles = ["/data/lost+found/1", "/data/orders-0/notes.txt", "/data/backup.tar"];
  await plant(files, unknownFiles);
  files.onOperation = ({ kind, path }) => {
    const isInside = path.startsWith("/data/orders-0") || path.startsWith("/data/lost+found");
    if (isInside && kind !== "list") throw new Error(`${kind} of ${path}`);
  };
  const opened = await openOn(files, { directory, clusterId, config });
  await opened.directory.close();
  expect(files.paths()).toEqual(expect.arrayContaining(unknownFiles));
});

async function plant(files: MemoryFiles, paths: readonly string[]): Promise<void> {
  for (const path of paths) {
    await files.makeDirectory(path.slice(0, path.lastIndexOf("/")));
    files.plant(path, new Uint8Array([0]));
  }
}
