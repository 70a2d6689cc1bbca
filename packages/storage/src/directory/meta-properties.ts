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
import { FileError, type Files, isExhaustion, readWhole, replaceFile } from "../ports/files.ts";
import type { StoredTime } from "../stored-time.ts";

/** The contents of meta.properties: Kafka's version 1 fields and a few of Sordini's own. */
export interface MetaProperties {
  readonly clusterId: Uuid;
  readonly nodeId: NodeId;
  /** Generated once, so that a wiped disk counts as a different directory (I14, KIP-853). */
  readonly directoryId: Uuid;
  /** The latest epoch with which the broker registered, or 0 if it never has (B25). */
  readonly brokerEpoch: BrokerEpoch;
  /** See `LogDirectory.inventoryLoss`. */
  readonly inventoryLoss: string | null;
  /** The latest voters that the broker has received. Its settings may list older ones. */
  readonly voters: readonly ControllerAddress[];
  readonly clusterTime?: StoredTime | undefined;
}

const fileName = "meta.properties";
/** The format of the whole directory. Development versions wrote format 1, or no such line. */
const formatLine = "sordini.format=2";
/** The stored cluster time is replaced when it is off by this much. */
const clusterTimeStepMs = 60_000;

/** Reads meta.properties. Returns null if the file is missing, and a Failure if it is invalid. */
export async function readMetaProperties(
  files: Files,
  directory: string,
): Promise<MetaProperties | null | Failure> {
  const path = `${directory}/${fileName}`;
  try {
    const text = utf8Decode(await readWhole(files, path));
    const found = parse(text);
    if (found !== undefined) return checkFormat(text, path) ?? found;
    return failure(
      "KAFKA_STORAGE_ERROR",
      `${path} is invalid: it must contain version=1, cluster.id, node.id and directory.id, ` +
        `and also ${formatLine}`,
    );
  } catch (error) {
    if (error instanceof FileError && error.code === "ENOENT") return null;
    throw error;
  }
}

function checkFormat(text: string, path: string): Failure | null {
  if (text.split("\n").some((line) => line.trim() === formatLine)) return null;
  return failure(
    "KAFKA_STORAGE_ERROR",
    `${path} was written by an incompatible version of Sordini, such as a development version. ` +
      "Start the version that wrote it, or use an empty directory",
  );
}

/** Writes meta.properties for a new directory, with a new directory id. */
export async function createMetaProperties(
  { files, directory, rng }: { files: Files; directory: string; rng: Rng },
  owner: { readonly clusterId: Uuid; readonly nodeId: NodeId },
): Promise<MetaProperties> {
  const { clusterId, nodeId } = owner;
  const identity = { clusterId, nodeId, directoryId: randomUuid(rng) };
  const created = { ...identity, brokerEpoch: 0, inventoryLoss: null, voters: [] };
  await writeMetaProperties({ files, directory }, created);
  return created;
}

/** Replaces the file atomically and durably. Rejects with FileError. */
export async function writeMetaProperties(
  { files, directory }: { readonly files: Files; readonly directory: string },
  meta: MetaProperties,
): Promise<void> {
  const { clusterId, nodeId, directoryId, brokerEpoch, inventoryLoss, voters } = meta;
  const lines = [
    "version=1",
    formatLine,
    `cluster.id=${clusterId}`,
    `node.id=${nodeId}`,
    `directory.id=${directoryId}`,
    `broker.epoch=${brokerEpoch}`,
    ...(inventoryLoss === null ? [] : [`lost.track=${inventoryLoss}`]),
    ...(voters.length === 0 ? [] : [`quorum.voters=${formatVoters(voters)}`]),
    ...(meta.clusterTime === undefined ? [] : [`cluster.time.ms=${meta.clusterTime.wallMs}`]),
    ...(meta.clusterTime?.isConfirmed === true ? ["cluster.time.confirmed=true"] : []),
  ];
  const bytes = utf8Encode(`${lines.join("\n")}\n`);
  await replaceFile(files, { directory, name: fileName, bytes });
}

/** The open log directory, which goes offline if meta.properties cannot be written. */
interface MetaOwner {
  readonly files: Files;
  readonly directory: string;
  readonly commits: { readonly online: boolean; goOffline(error: FileError): void };
}

/** Updates the meta.properties of an open directory in the background, one write at a time. */
export class MetaPropertiesWriter {
  readonly #owner: MetaOwner;
  #current: MetaProperties;
  #written: Promise<void> = Promise.resolve();

  constructor(owner: MetaOwner, current: MetaProperties) {
    this.#owner = owner;
    this.#current = current;
  }

  get current(): MetaProperties {
    return this.#current;
  }

  /** Resolves when all changes so far are durable or have failed. */
  get written(): Promise<void> {
    return this.#written;
  }

  /** Applies the change in memory immediately. A failed write takes the directory offline (I26). */
  change(change: Partial<Pick<MetaProperties, "brokerEpoch" | "inventoryLoss" | "voters">>): void {
    const meta = { ...this.#current, ...change };
    this.#current = meta;
    this.#written = this.#written.then(() => this.#write(meta));
  }

  /** Stores the time about once a minute. A lack of space or descriptors only skips one write. */
  recordClusterTime(clusterTime: StoredTime): void {
    const { wallMs = 0, isConfirmed = false } = this.#current.clusterTime ?? {};
    const isClose = Math.abs(clusterTime.wallMs - wallMs) < clusterTimeStepMs;
    if (isClose && isConfirmed === clusterTime.isConfirmed) return;
    const meta = { ...this.#current, clusterTime };
    this.#current = meta;
    this.#written = this.#written.then(() => this.#write(meta, { isRequired: false }));
  }

  async #write(meta: MetaProperties, { isRequired } = { isRequired: true }): Promise<void> {
    const { commits } = this.#owner;
    try {
      if (commits.online) await writeMetaProperties(this.#owner, meta);
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      if (isRequired || !isExhaustion(error)) commits.goOffline(error);
    }
  }
}

/** Returns a Failure if the directory belongs to another cluster or another node. */
export function checkOwner(
  found: MetaProperties,
  expected: { readonly directory: string; readonly clusterId: Uuid; readonly nodeId: NodeId },
): Failure | undefined {
  if (found.clusterId !== expected.clusterId) {
    return failure(
      "INCONSISTENT_CLUSTER_ID",
      `${expected.directory} belongs to cluster ${found.clusterId}, but this node is in cluster ` +
        `${expected.clusterId}. To use its data, set sordini.cluster.id (CLUSTER_ID) to the ` +
        "directory's cluster id. Otherwise point log.dirs at another directory.",
    );
  }
  if (found.nodeId === expected.nodeId) return undefined;
  return failure(
    "KAFKA_STORAGE_ERROR",
    `${expected.directory} belongs to node ${found.nodeId}, this is node ${expected.nodeId}: ` +
      "give each node its own directory",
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
  const brokerEpoch = values.get("broker.epoch") ?? "0"; // Kafka does not write this key.
  const isValid = values.get("version") === "1" && clusterId !== "" && isUuid(directoryId);
  if (!isValid || !/^\d+$/.test(nodeId) || !/^\d+$/.test(brokerEpoch)) return undefined;
  const inventoryLoss = values.get("lost.track") ?? null;
  const owner = { clusterId, nodeId: Number(nodeId), directoryId };
  const voters = parseVoters(values.get("quorum.voters") ?? "");
  const time = values.get("cluster.time.ms") ?? "";
  const isConfirmed = values.get("cluster.time.confirmed") === "true";
  const clusterTime = /^\d{1,15}$/.test(time) ? { wallMs: Number(time), isConfirmed } : undefined;
  return { ...owner, brokerEpoch: Number(brokerEpoch), inventoryLoss, voters, clusterTime };
}

/** Formats voters as `id@host:port,...`, as in `controller.quorum.voters`. */
export function formatVoters(voters: readonly ControllerAddress[]): string {
  return voters.map((voter) => `${voter.nodeId}@${formatEndpoint(voter)}`).join(",");
}

/** The list is only a hint for finding the controllers, so malformed items are skipped. */
function parseVoters(text: string): ControllerAddress[] {
  return text.split(",").flatMap((item) => {
    const match = /^(\d{1,10})@(.+)$/.exec(item);
    const endpoint = parseEndpoint(match?.[2] ?? "");
    return endpoint === null ? [] : [{ nodeId: Number(match?.[1]), ...endpoint }];
  });
}
