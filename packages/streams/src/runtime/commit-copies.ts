import type { ClientApi, ConsumerOffset, Transaction, TopicPartition } from "@sordini/client";
import { restoreSourceKey } from "@sordini/model";
import { isNamedAfterApp, statusTopicOf } from "@sordini/model/internal-topics";
import { describeSettings } from "../admin/cluster.ts";
import {
  appendStatus,
  commitAliasOf,
  commitCopyOf,
  commitKeyOf,
  readCommitCopies,
  readRecentCommitCopies,
} from "../admin/status-topic.ts";
import {
  type CommitMetadata,
  encodeCommitMetadata,
  ownMetadataOf,
} from "../contracts/commit-metadata.ts";
import { StreamsError } from "../errors.ts";
import { oncePerTick } from "../waiting.ts";
import type { InstanceContext } from "./context.ts";
import type { TopicWatcher } from "./topic-watcher.ts";

export interface CommitCopiesOptions {
  readonly client: ClientApi;
  readonly topics: Pick<TopicWatcher, "idOf">;
  /** The topics that still have the id that the app's metadata records for them. */
  readonly knownIds: ReadonlyMap<string, string>;
  /** Whether the app has stores. Any other app may be rewound, and copies only new positions. */
  readonly hasState: boolean;
}

/**
 * Keeps a copy of each commit where a tool that resets the group cannot change it, so that no
 * record is added to the state twice. All copies are read only after a tool has set an offset.
 */
export class CommitCopies {
  readonly #context: InstanceContext;
  readonly #options: CommitCopiesOptions;
  #recent = new Map<string, CommitMetadata>();

  constructor(context: InstanceContext, options: CommitCopiesOptions) {
    this.#context = context;
    this.#options = options;
  }

  get hasState(): boolean {
    return this.#options.hasState;
  }

  /** Reads the latest copies, to also notice an old offset that was restored with its metadata. */
  async start(): Promise<void> {
    const { app, signal } = this.#context;
    const { client, hasState } = this.#options;
    if (hasState) this.#recent = await readRecentCommitCopies(client, app, signal);
  }

  /** Adds the copies to the transaction that commits the offsets. */
  async write(tx: Transaction, offsets: readonly ConsumerOffset[]): Promise<void> {
    const topic = statusTopicOf(this.#context.app);
    for (const each of offsets) {
      const alias = commitAliasOf(each);
      const record = commitCopyOf({ key: this.#keyOf(each), alias, value: each.metadata });
      while (!tx.enqueue(topic, record)) await tx.ready(topic);
    }
  }

  /**
   * Resolves to the metadata that the app last committed for a task's partitions, by topic. Rejects
   * with OFFSETS_REWOUND if the group's offset in one of them is now smaller.
   */
  async verify(committed: readonly ConsumerOffset[]): Promise<Map<string, CommitMetadata>> {
    const entries = committed.map(async (each) => {
      if (this.#mayBeRestored(each)) await this.#verifyRestored(each);
      const reached = this.#recent.get(this.#keyOf(each))?.fields.offset ?? 0;
      const own = (each.offset ?? 0) < reached ? null : ownMetadataOf(each);
      const metadata = own ?? (await this.#verifyMoved(each));
      return metadata === null ? [] : [[each.topic, metadata] as const];
    });
    return new Map((await Promise.all(entries)).flat());
  }

  /** Whether the source has a new id, under which the app may not have committed yet. */
  #mayBeRestored(source: TopicPartition): boolean {
    const { hasState, knownIds } = this.#options;
    if (!hasState || isNamedAfterApp(source.topic, this.#context.app)) return false;
    return !knownIds.has(source.topic) && !this.#recent.has(this.#keyOf(source));
  }

  /** A topic that is restored alone gets the backup's offsets, while the state stays as it is. */
  async #verifyRestored(committed: ConsumerOffset): Promise<void> {
    const { topic, partition, offset } = committed;
    const { app } = this.#context;
    const copies = await this.#read();
    const alias = commitAliasOf(committed);
    const reached = copies.get(alias)?.fields.offset ?? 0;
    if (copies.has(this.#keyOf(committed)) || (offset ?? 0) >= reached) return;
    // Only a restore moves the app's own commit to another topic. If a tool has set the offset,
    // the topic may have only new records instead, and the old topic's copy no longer applies.
    if (ownMetadataOf(committed) === null && !(await this.#isRestoredAlone(topic))) {
      await appendStatus(this.#options.client, app, commitCopyOf({ key: alias, value: "" }));
      return;
    }
    throw new StreamsError(
      "OFFSETS_REWOUND",
      `A restore moved the offset of app "${app}" in ${topic}-${partition} back to ` +
        `${offset ?? 0}, but its state includes the records before offset ${reached}, so they ` +
        `could count twice. Run \`sordini streams reset ${app}\`.`,
    );
  }

  async #isRestoredAlone(topic: string): Promise<boolean> {
    const { client } = this.#options;
    if (!(await client.admin().isSordini())) return false;
    const settings = await describeSettings(client, topic);
    return settings.some(
      ({ key, value }) => key === restoreSourceKey && value?.endsWith("/single"),
    );
  }

  async #verifyMoved({ topic, partition, offset }: ConsumerOffset): Promise<CommitMetadata | null> {
    const { client, hasState } = this.#options;
    if (offset === null) return null;
    const key = this.#keyOf({ topic, partition });
    const copy = (await this.#read()).get(key) ?? null;
    if (!hasState) return copy && { address: "", fields: {}, parts: copy.parts };
    const reached = copy?.fields.offset ?? 0;
    if (copy === null || offset >= reached) return copy;
    // The state may include lost records, but not those that have replaced them.
    const required = Math.min(reached, await this.#survivingEnd({ topic, partition }, copy));
    const { app } = this.#context;
    if (offset >= required) {
      const value = encodeCommitMetadata({ ...copy, fields: { ...copy.fields, offset } });
      const alias = commitAliasOf({ topic, partition });
      await appendStatus(client, app, commitCopyOf({ key, alias, value }));
      return copy;
    }
    throw new StreamsError(
      "OFFSETS_REWOUND",
      `The offset of app "${app}" in ${topic}-${partition} was moved back to ${offset}, but its ` +
        `state includes the records before offset ${required}, so they would count twice. To ` +
        `process them again with empty state, run \`sordini streams reset ${app}\`. To keep the ` +
        `state, run \`sordini group reset ${app} --topic ${topic}:${partition} --to ` +
        `${required}\`.`,
    );
  }

  /** Resolves to the end of the records that the app may have read and the log still has. */
  async #survivingEnd(source: TopicPartition, { lastEpoch }: CommitMetadata): Promise<number> {
    const { epoch = -1, start = 0 } = lastEpoch ?? {};
    const admin = this.#options.client.admin();
    const [end] = await admin.listOffsets([source], epoch < 0 ? "latest" : { endOfEpoch: epoch });
    if (end === undefined || end.offset === null) return Infinity;
    // If the log lacks the whole epoch, an earlier one may extend past its start (KIP-279).
    return epoch >= 0 && end.leaderEpoch < epoch ? Math.min(end.offset, start) : end.offset;
  }

  #keyOf({ topic, partition }: TopicPartition): string {
    return commitKeyOf(this.#options.topics.idOf(topic), partition);
  }

  readonly #read = oncePerTick(() =>
    readCommitCopies(this.#options.client, this.#context.app, this.#context.signal),
  );
}
