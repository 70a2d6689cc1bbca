import type { CliFlags } from "@sordini/base/commands";
import { type ClientApi, SordiniError, type TopicPartition } from "@sordini/client";
import { type ClusterClient, type MirrorCalls, mirrorCallsOf } from "@sordini/client/internal";
import { MirrorError } from "./errors.ts";

/** The two clusters. `source` is the original one, even when `back` writes to it. */
export interface Clusters {
  readonly source: Side;
  readonly target: Side;
  /** The option that points another command at the source, such as `--profile kafka`. */
  readonly sourceOption: CliFlags;
  /** Has the key `TOPIC key=value` for each setting that Sordini has refused. */
  readonly refusedSettings: Map<string, true>;
  /** Prints a warning. One with the same key, by default its text, is not repeated for a while. */
  readonly warn: (text: string, key?: string) => void;
}

export type Role = "source" | "target";

/** An error of the SDK, in words that name the cluster and the fix. */
export class SideError extends MirrorError {
  override readonly cause: SordiniError;

  constructor(message: string, cause: SordiniError) {
    super(message);
    this.cause = cause;
  }
}

/** A partition's log start offset, last stable offset or high watermark. */
export type Bound = "start" | "stable" | "end";

/** Offsets by `nameOf` their partition. */
export type Offsets = ReadonlyMap<string, number>;

const advice: Readonly<Record<Role, Readonly<Record<string, string>>>> = {
  source: {
    TOPIC_AUTHORIZATION_FAILED: "grant Read and DescribeConfigs on the topic, and Write for `back`",
    GROUP_AUTHORIZATION_FAILED: "grant Describe on the group, and Read for `back`",
    MESSAGE_TOO_LARGE: "raise the topic's max.message.bytes there",
    INVALID_TIMESTAMP: "raise the topic's message.timestamp.before.max.ms or after.max.ms there",
    NETWORK_EXCEPTION: "check the address; TLS and logins need a profile: `sordini profile set`",
    SASL_AUTHENTICATION_FAILED: "the source takes these options only from `sordini profile set`",
    TLS_HANDSHAKE_FAILED: "the source takes these options only from `sordini profile set`",
  },
  target: {
    TOPIC_AUTHORIZATION_FAILED: "grant Create, Alter, AlterConfigs and Read on the topic",
    GROUP_AUTHORIZATION_FAILED: "grant Read on the group",
    CLUSTER_AUTHORIZATION_FAILED: "grant Alter on the cluster",
    NETWORK_EXCEPTION: "check -b HOST:PORT; `sordini dev` starts a cluster",
  },
};

export interface SideOptions {
  readonly role: Role;
  /** For example "the source (kafka:9092)". */
  readonly name: string;
  /** Whether the client has a password, a token or a certificate. */
  readonly hasLogin: boolean;
  /** Rewrites a message of the SDK so that its advice names the options that the user has. */
  readonly reword: (message: string) => string;
}

/** One of the two clusters. */
export class Side {
  readonly name: string;
  readonly hasLogin: boolean;
  readonly calls: MirrorCalls;
  readonly #role: Role;
  readonly #reword: SideOptions["reword"];

  constructor(client: ClientApi, { role, name, hasLogin, reword }: SideOptions) {
    this.name = name;
    this.hasLogin = hasLogin;
    this.calls = mirrorCallsOf(client as ClusterClient);
    this.#role = role;
    this.#reword = reword;
  }

  /** Runs requests, and turns an error of the SDK into a SideError. */
  async call<T>(send: (calls: MirrorCalls) => Promise<T>): Promise<T> {
    try {
      return await send(this.calls);
    } catch (error) {
      throw error instanceof SordiniError ? this.explain(error) : error;
    }
  }

  explain(error: SordiniError): SideError {
    const fix = advice[this.#role][error.code];
    const message = `On ${this.name}: ${this.#reword(error.message)}`;
    return new SideError(fix === undefined ? message : `${message} (${fix})`, error);
  }

  offsets(partitions: readonly TopicPartition[], bound: Bound): Promise<Offsets> {
    const at = bound === "start" ? "earliest" : "latest";
    const isolation = bound === "stable" ? "read_committed" : "read_uncommitted";
    return this.call(async ({ admin, metadata }) => {
      await metadata.include(partitions);
      const listed = await admin.listOffsets(partitions, at, { isolation });
      return new Map(listed.map((each) => [nameOf(each), each.offset ?? 0]));
    });
  }

  async offset(partition: TopicPartition, bound: Bound): Promise<number> {
    return offsetIn(await this.offsets([partition], bound), partition);
  }
}

/** Formats a partition as `orders-0`. */
export function nameOf({ topic, partition }: TopicPartition): string {
  return `${topic}-${partition}`;
}

/** A partition that has not been created yet counts as empty. */
export function offsetIn(offsets: Offsets, partition: TopicPartition): number {
  return offsets.get(nameOf(partition)) ?? 0;
}

/** Returns the name of the SDK's error behind a SideError. */
export function codeOf(error: unknown): string | undefined {
  return error instanceof SideError ? error.cause.code : undefined;
}
