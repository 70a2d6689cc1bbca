import { BoundedMap } from "@sordini/base";
import { checksumOf, encodeRedriveMark, type RedriveMark, redriveMarkHeader } from "@sordini/model";
import { isDenial, isUnknownTopic, SordiniError } from "../errors.ts";
import { keepsMarkKey } from "../producer/content.ts";
import type { Admin } from "../types/admin.ts";
import type { RedriveSource } from "../types/redrive.ts";
import { type Origin, originalOf, recipientOf, type StoredLetter } from "./origin.ts";
import { Originals } from "./originals.ts";

type CopyOptions = Pick<RedriveSource, "to" | "allGroups" | "maxDecompressedBytes">;

interface TopicFacts {
  readonly isCompacted: boolean;
  /** The last stable offset of each partition. */
  readonly ends: ReadonlyMap<number, number>;
}

const topicsMax = 1_000;

/** Makes the copies of dead letters, for a redrive and for the console's Resend. */
export class Copies {
  readonly #admin: Admin;
  readonly #options: CopyOptions;
  readonly #originals: Originals;
  readonly #topics = new BoundedMap<string, TopicFacts>(topicsMax);

  constructor(admin: Admin, options: CopyOptions) {
    this.#admin = admin;
    this.#options = options;
    this.#originals = new Originals(admin, options.maxDecompressedBytes);
  }

  /** Returns whether a copy would replace newer values in a topic that the user has not chosen. */
  async isRefused({ topic }: Origin): Promise<boolean> {
    return this.#options.to === undefined && (await this.#factsOf(topic)).isCompacted;
  }

  /** Returns the record to send, and the group that it is marked for, or null for all groups. */
  async make(letter: StoredLetter, destination: Origin) {
    const { topic, partition: named = -1 } = destination;
    const original = originalOf(letter, topic);
    const end = named < 0 ? undefined : (await this.#factsOf(topic)).ends.get(named);
    // The topic may have been recreated with fewer partitions. The key then selects one.
    const record = { ...original, partition: end === undefined ? undefined : named };
    const { to, allGroups = false } = this.#options;
    const recipient = to !== undefined || allGroups ? null : recipientOf(letter);
    if (recipient === null || end === undefined) return { record, group: null };
    const mark = { ...recipient, topic, partition: named, checksum: checksumOf(original) };
    if (!(await this.#hasOriginal(mark, end))) return { record, group: null };
    const headers = [[redriveMarkHeader, encodeRedriveMark(mark)] as const, ...original.headers];
    return { record: { ...record, headers, [keepsMarkKey]: true }, group: mark.group };
  }

  async #hasOriginal(mark: RedriveMark, knownEnd: number): Promise<boolean> {
    // The record may have been written and have failed since the end was looked up.
    if (mark.offset >= knownEnd) this.#topics.delete(mark.topic);
    const { ends } = await this.#factsOf(mark.topic);
    return mark.offset < (ends.get(mark.partition) ?? 0) && this.#originals.has(mark);
  }

  async #factsOf(topic: string): Promise<TopicFacts> {
    const known = this.#topics.get(topic);
    if (known !== undefined) return known;
    const [configs, offsets] = await Promise.all([
      this.#admin.describeConfigs([{ type: "topic", name: topic }]).catch(noneIfHidden),
      this.#admin
        .listOffsets([topic], "latest", { isolation: "read_committed" })
        .catch(noneIfHidden),
    ]);
    const policy = configs[0]?.entries.find(({ key }) => key === "cleanup.policy")?.value;
    const facts = {
      isCompacted: policy?.includes("compact") === true,
      ends: new Map(offsets.map(({ partition, offset }) => [partition, offset ?? 0])),
    };
    this.#topics.set(topic, facts);
    return facts;
  }
}

/** A letter may name any topic. If that is missing or forbidden, sending to it reports that. */
function noneIfHidden(error: unknown): never[] {
  if (error instanceof SordiniError && (isDenial(error) || isUnknownTopic(error))) return [];
  throw error;
}
