import { groupTextLengthMax } from "@sordini/base";
import { SordiniError } from "../errors.ts";
import { autoCommitMsDefault, maxProcessingMsDefault } from "../limits.ts";
import * as is from "../options/option-schemas.ts";
import { checkNumbers, checkTypes, groupOptionNames, invalid } from "../options/options.ts";
import type { GroupOptions } from "../types/group.ts";

/**
 * The key of an internal option. With it, a member commits "latest" for all partitions that
 * start there, whichever member owns them, and then calls this function. It is not the default,
 * because one leaderless partition delays all others.
 */
export const onStartsCommitted = Symbol.for("sordini.onStartsCommitted");

/** The key of an internal option that selects topics to start at "latest" in place of `from`. */
export const isLiveTopic = Symbol.for("sordini.isLiveTopic");

export interface GroupSettings extends GroupOptions {
  readonly [isLiveTopic]?: (topic: string) => boolean;
  readonly [onStartsCommitted]?: () => void;
  readonly group: string;
  readonly autoCommitMs: number | false;
  /** Whether the application has set `autoCommitMs` or `startAt`, one of which a loop requires. */
  readonly allowsLoops: boolean;
  readonly maxProcessingMs: number;
}

/** Validates the group options and applies defaults. Returns null if there is no group. */
export function groupSettings(options: GroupOptions): GroupSettings | null {
  const { group, autoCommitMs = autoCommitMsDefault } = options;
  const { maxProcessingMs = maxProcessingMsDefault } = options;
  if (group === undefined) {
    const orphaned = groupOptionNames.find((name) => options[name] !== undefined);
    if (orphaned !== undefined) throw needsGroup(orphaned);
    return null;
  }
  checkTypes(options, {
    group: is.string,
    instanceId: is.string,
    preferredPartitions: is.callback,
    startAt: is.callback,
  });
  checkTypes(options, { groupProtocol: is.oneOf(["consumer", "classic"]) });
  checkTypes(options, { assignor: is.oneOf(["uniform", "range", "copartitioned"]) });
  if (options.preferredPartitions !== undefined && options.assignor !== "copartitioned") {
    throw invalid('preferredPartitions requires assignor: "copartitioned"');
  }
  checkTypes(options, { onAssigned: is.callback, onRevoked: is.callback, onLost: is.callback });
  checkNumbers({ maxProcessingMs }, { maxProcessingMs: 1 });
  checkSessionTimeout(options);
  if (autoCommitMs !== false) checkNumbers({ autoCommitMs }, { autoCommitMs: 1 });
  for (const name of ["group", "instanceId"] as const) {
    const length = options[name]?.length ?? 1;
    if (length >= 1 && length <= groupTextLengthMax) continue;
    const message = `${name} must have 1 to ${groupTextLengthMax} characters, got ${length}`;
    throw new SordiniError(name === "group" ? "INVALID_GROUP_ID" : "INVALID_CONFIG", message);
  }
  const allowsLoops = options.autoCommitMs !== undefined || options.startAt !== undefined;
  return { ...options, group, autoCommitMs, allowsLoops, maxProcessingMs };
}

/** Code that reads ahead looks like any other loop, so the application must say which it has. */
export function needsAutoCommitMs(group: string): SordiniError {
  const options = `group: ${JSON.stringify(group)}, autoCommitMs`;
  return invalid(
    "A loop over a group's records requires autoCommitMs, because the consumer cannot tell when " +
      "a record is finished. Choose one of these:\n" +
      "- Pass a handler, whose records are finished when it returns:\n" +
      "    await consumer.run(topic, (record) => save(record)), or consumer.runBatches\n" +
      "- If the loop finishes each record before it requests the next:\n" +
      `    client.consumer({ ${options}: ${autoCommitMsDefault} })\n` +
      "- If it reads ahead, like a buffer, a stream or RxJS, commit what you have saved:\n" +
      `    client.consumer({ ${options}: false })\n` +
      "    await consumer.commit([{ topic, partition, offset: offset + 1 }])",
  );
}

export function needsGroup(feature: string): SordiniError {
  return invalid(`${feature} requires a consumer group: client.consumer({ group: "..." })`);
}

function checkSessionTimeout({ sessionTimeoutMs, groupProtocol }: GroupOptions): void {
  if (sessionTimeoutMs === undefined) return;
  checkNumbers({ sessionTimeoutMs }, { sessionTimeoutMs: 1 });
  if (groupProtocol === "classic") return;
  throw invalid(
    'sessionTimeoutMs requires groupProtocol: "classic". With the consumer protocol (KIP-848), ' +
      "set consumer.session.timeout.ms in the group's configuration on the brokers",
  );
}
