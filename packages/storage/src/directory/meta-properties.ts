import {
  type BrokerEpoch,
  type ControllerAddress,
  type Failure,
  failure,
  formatEndpoint,
  isUuid,
  type NodeId,
  parseEndpoint,
  type Rng,
  randomUuid,
  type Uuid,
  utf8Decode,
  utf8Encode,
} from "@sordini/base";
import { FileError, type Files, readWhole, replaceFile } from "../ports/files.ts";

/** Who a data directory belongs to: Kafka's meta.properties, version 1. */
export interface MetaProperties {
  readonly clusterId: Uuid;
  readonly nodeId: NodeId;
  /** Made once: an emptied disk is another directory (I14, KIP-853). */
  readonly directoryId: Uuid;
  /** The newest epoch under which its broker was registered; 0 before the first (B25). */
  readonly brokerEpoch: BrokerEpoch;
  /** Why it cannot be told any more which logs were here; null: it can. */
  readonly lostTrack: string | null;
  /** The latest voters that the broker has received. Its settings may list older ones. */
  readonly voters: readonly ControllerAddress[];
}

const fileName = "meta.properties";

/** What the file in `directory` says; null when there is none; a Failure when it is damaged. */
export async function readMetaProperties(
  files: Files,
  directory: string,
): Promise<MetaProperties | null | Failure> {
  const path = `${directory}/${fileName}`;
  try {
    const found = parse(utf8Decode(await readWhole(files, path)));
    if (found !== undefined) return found;
    return failure(
      "KAFKA_STORAGE_ERROR",
      `${path} is damaged: it must hold version=1, cluster.id, node.id and directory.id`,
    );
  } catch (error) {
    if (error instanceof FileError && error.code === "ENOENT") return null;
    throw error;
  }
}

/** Writes the file for a new directory, with an id of its own. */
export async function createMetaProperties(
  { files, directory, rng }: { files: Files; directory: string; rng: Rng },
  owner: { readonly clusterId: Uuid; readonly nodeId: NodeId },
): Promise<MetaProperties> {
  const { clusterId, nodeId } = owner;
  const whose = { clusterId, nodeId, directoryId: randomUuid(rng) };
  const created = { ...whose, brokerEpoch: 0, lostTrack: null, voters: [] };
  await writeMetaProperties({ files, directory }, created);
  return created;
}

/** Replaces the file as a whole; durable once it resolves. Throws what the disk throws. */
export async function writeMetaProperties(
  { files, directory }: { readonly files: Files; readonly directory: string },
  { clusterId, nodeId, directoryId, brokerEpoch, lostTrack, voters }: MetaProperties,
): Promise<void> {
  const lines = [
    "version=1",
    `cluster.id=${clusterId}`,
    `node.id=${nodeId}`,
    `directory.id=${directoryId}`,
    `broker.epoch=${brokerEpoch}`,
    ...(lostTrack === null ? [] : [`lost.track=${lostTrack}`]),
    ...(voters.length === 0 ? [] : [`quorum.voters=${formatVoters(voters)}`]),
  ];
  const bytes = utf8Encode(`${lines.join("\n")}\n`);
  await replaceFile(files, { directory, name: fileName, bytes });
}

/** An open directory, which fails with its file. */
interface MetaPlace {
  readonly files: Files;
  readonly directory: string;
  readonly commits: { readonly online: boolean; goOffline(error: FileError): void };
}

/** Of an open directory: changes it, and sees to one write after the other. */
export class MetaKeeper {
  readonly #place: MetaPlace;
  #current: MetaProperties;
  #written: Promise<void> = Promise.resolve();

  constructor(place: MetaPlace, current: MetaProperties) {
    this.#place = place;
    this.#current = current;
  }

  get current(): MetaProperties {
    return this.#current;
  }

  /** Resolves when every change until now is durable, or could not be written. */
  get written(): Promise<void> {
    return this.#written;
  }

  /** Counts at once. A write that fails takes the directory offline (I26). */
  change(change: Partial<Pick<MetaProperties, "brokerEpoch" | "lostTrack" | "voters">>): void {
    const meta = { ...this.#current, ...change };
    this.#current = meta;
    this.#written = this.#written.then(() => this.#write(meta));
  }

  async #write(meta: MetaProperties): Promise<void> {
    const { commits } = this.#place;
    try {
      if (commits.online) await writeMetaProperties(this.#place, meta);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      commits.goOffline(error);
    }
  }
}

/** A Failure that says what to do when the directory is another cluster's or another node's. */
export function checkOwner(
  found: MetaProperties,
  expected: { readonly directory: string; readonly clusterId: Uuid; readonly nodeId: NodeId },
): Failure | undefined {
  if (found.clusterId !== expected.clusterId) {
    return failure(
      "INCONSISTENT_CLUSTER_ID",
      `${expected.directory} belongs to cluster ${found.clusterId}, this node to ` +
        `${expected.clusterId}: if its records are wanted, set the cluster's id ` +
        "(sordini.cluster.id, CLUSTER_ID) to that of the directory; else point log.dirs at " +
        "another one",
    );
  }
  if (found.nodeId === expected.nodeId) return undefined;
  return failure(
    "KAFKA_STORAGE_ERROR",
    `${expected.directory} belongs to node ${found.nodeId}, this is node ${expected.nodeId}: ` +
      "give each node a directory of its own",
  );
}

function parse(text: string): MetaProperties | undefined {
  const values = new Map<string, string>();
  for (const line of text.split("\n")) {
    const equals = line.indexOf("=");
    if (equals > 0 && !line.startsWith("#")) {
      values.set(line.slice(0, equals).trim(), line.slice(equals + 1).trim());
    }
  }
  const clusterId = values.get("cluster.id") ?? "";
  const nodeId = values.get("node.id") ?? "";
  const directoryId = values.get("directory.id") ?? "";
  const brokerEpoch = values.get("broker.epoch") ?? "0"; // Kafka's file has none
  const isWhole = values.get("version") === "1" && clusterId !== "" && isUuid(directoryId);
  if (!isWhole || !/^\d+$/.test(nodeId) || !/^\d+$/.test(brokerEpoch)) return undefined;
  const lostTrack = values.get("lost.track") ?? null;
  const owner = { clusterId, nodeId: Number(nodeId), directoryId };
  const voters = parseVoters(values.get("quorum.voters") ?? "");
  return { ...owner, brokerEpoch: Number(brokerEpoch), lostTrack, voters };
}

/** Writes `id@host:port,...`, as in `controller.quorum.voters`. */
export function formatVoters(voters: readonly ControllerAddress[]): string {
  return voters.map((voter) => `${voter.nodeId}@${formatEndpoint(voter)}`).join(",");
}

/** The list only tells the broker where to look, so an item that is malformed is left out. */
function parseVoters(text: string): ControllerAddress[] {
  return text.split(",").flatMap((item) => {
    const match = /^(\d{1,10})@(.+)$/.exec(item);
    const endpoint = parseEndpoint(match?.[2] ?? "");
    return endpoint === null ? [] : [{ nodeId: Number(match?.[1]), ...endpoint }];
  });
}
