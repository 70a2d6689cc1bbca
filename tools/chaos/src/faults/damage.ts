import {
  closeSync,
  existsSync,
  openSync,
  readdirSync,
  readSync,
  rmSync,
  statSync,
  truncateSync,
  writeSync,
} from "node:fs";
import { join } from "node:path";
import type { Chance } from "@sordini/toolkit/chance";
import type { FaultKind } from "./fault.ts";
import { FaultMissed, startNode } from "./fault.ts";
import { affectedBy, pickVictim } from "./victims.ts";

const metadataDirectory = "__cluster_metadata-0";

/** The kinds of corruption that can be applied to one file of a stopped node. */
const corruptions = ["segment bit", "segment tail", "index", "metadata bit"] as const;
type Corruption = (typeof corruptions)[number];

/**
 * Corrupts one file of a stopped node (F15). The other replicas still have all the data. The fault
 * never touches a controller's vote or identity, because an operator has to replace a voter that
 * has lost them (I13, I14).
 */
export const damage: FaultKind = {
  name: "damage",
  description: "corrupt a segment, an index or the metadata log of a stopped node",
  scope: "node",
  holdMs: { min: 200, max: 3000 },
  needs: [],
  prepare(context, chance) {
    const { nodeId, chosenAs } = pickVictim(context, chance);
    const node = context.cluster.node(nodeId);
    const preferred = context.partitions
      .filter(({ replicas }) => replicas[0] === nodeId)
      .map(({ partition }) => partition);
    let done: string | null = null;
    return {
      text: `corrupt a file on node ${nodeId} (${chosenAs})`,
      nodeIds: [nodeId],
      affected: affectedBy([nodeId], context.partitions),
      async inject() {
        await node.kill();
        done = corruptFile({ dataDirectory: node.dataDirectory, preferred }, chance);
      },
      async heal() {
        await startNode(node);
        if (done === null) throw new FaultMissed(`node ${nodeId} had no file to corrupt`);
        return done;
      },
    };
  },
};

export interface CorruptionTarget {
  readonly dataDirectory: string;
  /**
   * The partitions for which this node is the preferred leader. Bits are flipped only in these,
   * because corruption is detected on read, and the final readers fetch from leaders.
   */
  readonly preferred: readonly number[];
}

/** Corrupts one file and returns a description, or null if there is no suitable file. */
export function corruptFile(target: CorruptionTarget, chance: Chance): string | null {
  const { dataDirectory } = target;
  const possible = corruptions
    .map((corruption) => ({ corruption, files: sizedFiles(filesFor(corruption, target)) }))
    .filter(({ files }) => files.length > 0);
  if (possible.length === 0) return null;
  const { corruption, files } = chance.pick(possible);
  const file = chance.pick(files);
  const { path, sizeBytes } = file;
  const name = path.slice(dataDirectory.length + 1);
  switch (corruption) {
    case "index":
      rmSync(path);
      return `${name} removed`;
    case "segment tail": {
      const keptBytes = chance.between(0, sizeBytes - 1);
      truncateSync(path, keptBytes);
      return `${name} truncated from ${sizeBytes} to ${keptBytes} bytes`;
    }
    case "segment bit":
    case "metadata bit": {
      const position = chance.between(0, sizeBytes - 1);
      flipBit(path, { position, bit: chance.between(0, 7) });
      return `${name}: one bit flipped in byte ${position} of ${sizeBytes}`;
    }
  }
}

function filesFor(
  corruption: Corruption,
  { dataDirectory, preferred }: CorruptionTarget,
): string[] {
  if (corruption === "metadata bit") {
    const directory = join(dataDirectory, metadataDirectory, "log");
    return filesIn(directory, /\.(log|ldb)$|^MANIFEST/);
  }
  const directories = readdirSync(dataDirectory).filter((name) => {
    const partition = /^[A-Za-z0-9_-]{22}-(\d+)$/.exec(name)?.[1];
    if (partition === undefined) return false;
    return corruption !== "segment bit" || preferred.includes(Number(partition));
  });
  const pattern = corruption === "index" ? /index$/ : /\.log$/;
  return directories.flatMap((name) => filesIn(join(dataDirectory, name), pattern));
}

function filesIn(directory: string, pattern: RegExp): string[] {
  if (!existsSync(directory)) return [];
  return readdirSync(directory)
    .filter((name) => pattern.test(name))
    .map((name) => join(directory, name));
}

interface SizedFile {
  readonly path: string;
  readonly sizeBytes: number;
}

function sizedFiles(paths: readonly string[]): SizedFile[] {
  return paths
    .toSorted()
    .map((path) => ({ path, sizeBytes: statSync(path).size }))
    .filter(({ sizeBytes }) => sizeBytes > 0);
}

function flipBit(path: string, where: { readonly position: number; readonly bit: number }): void {
  const file = openSync(path, "r+");
  const byte = new Uint8Array(1);
  readSync(file, byte, 0, 1, where.position);
  byte[0] = (byte[0] as number) ^ (1 << where.bit);
  writeSync(file, byte, 0, 1, where.position);
  closeSync(file);
}
