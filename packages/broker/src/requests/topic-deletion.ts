import {
  type Failure,
  failure,
  isFailure,
  type Millis,
  retryBackoffMs,
  sleep,
} from "@sordini/base";
import { cli } from "@sordini/base/commands";
import {
  type DeleteTopics,
  type DeleteTopicsReply,
  isImporting,
  isMirrored,
  splitItems,
  topicByName,
} from "@sordini/metadata";
import { restorePendingKey } from "@sordini/model";
import { schemasTopic } from "@sordini/model/schemas";
import { internalTimeoutMs } from "../limits.ts";
import { hasLiveSchemas } from "../schemas/lazy-registry.ts";
import { adminOperations } from "./admin-operations.ts";
import type { BrokerCore } from "./core.ts";
import type { Operation } from "./operation.ts";

/**
 * Deletes topics, except a `_schemas` that has live schemas: records could no longer be read, and
 * their ids would be given to other schemas. The controller cannot tell, because only the leader of
 * that topic reads it (docs/design/requests.md#registry).
 */
export const deleteTopics: Operation<DeleteTopics, DeleteTopicsReply> = {
  ...adminOperations.deleteTopics,
  async handle(command, scope) {
    const { core, context } = scope;
    const forward = adminOperations.deleteTopics.handle;
    // An id that this broker does not know may be that of a new `_schemas`.
    const mayNameSchemas =
      command.names.includes(schemasTopic) ||
      command.topicIds.some((id) => (core.view.topicName(id) ?? schemasTopic) === schemasTopic);
    if (!mayNameSchemas) return forward(command, scope);
    scope.releaseSlot();
    if (!(await core.sync.barrier(context.timeoutMs))) return noController;
    const topicId = core.view.image.topicIds.get(schemasTopic) ?? "";
    const isNamed = command.names.includes(schemasTopic) || command.topicIds.includes(topicId);
    const refusal = isNamed ? await checkSchemasDeletion(core, context.timeoutMs) : null;
    if (refusal === null) return forward(command, scope);

    const names = splitItems(command.names, (name) => (name === schemasTopic ? refusal : null));
    const ids = splitItems(command.topicIds, (id) => (id === topicId ? refusal : null));
    const reply = await forward({ ...command, names: names.allowed, topicIds: ids.allowed }, scope);
    if (isFailure(reply)) return reply;
    const byId = reply.topics.slice(names.allowed.length);
    const topics = [
      ...names.merge(reply.topics, (name, error) => ({ name, topicId: null, ...error })),
      ...ids.merge(byId, (id, error) => ({ name: null, topicId: id, ...error })),
    ];
    return { ...reply, topics };
  },
};

const noController = failure(
  "REQUEST_TIMED_OUT",
  "Nothing was deleted, because this broker did not reach the active controller in time",
);

/** The mark of a restore closes the registry, and needs neither its leader nor its records. */
const markCommand = cli("config set", [{ topic: schemasTopic }, `${restorePendingKey}=true`]);

/** A mirror and an unfinished restore may be deleted, because their source has the schemas. */
async function checkSchemasDeletion(core: BrokerCore, timeoutMs: Millis): Promise<Failure | null> {
  const { image } = core.view;
  const topic = topicByName(image, schemasTopic);
  if (topic === undefined) return null;
  if (isMirrored(image, schemasTopic) || isImporting(image, schemasTopic)) return null;
  const result = await readFromLeader(core, Math.min(timeoutMs / 2, internalTimeoutMs));
  if (isFailure(result)) {
    return failure(
      "POLICY_VIOLATION",
      `Cannot delete ${schemasTopic}, because it may have schemas that records need ` +
        `(${result.message}). Try again later. If its replicas are lost for good, first run ` +
        `\`${markCommand}\`.`,
    );
  }
  if (!result.hasAny) return null;
  // A registry with several partitions is read-only, so its subjects cannot be deleted.
  const advice =
    topic.partitions.size > 1
      ? `Export them, and then run \`${markCommand}\`.`
      : "If no record needs them, first delete every subject with `sordini schema delete`.";
  return failure(
    "POLICY_VIOLATION",
    `Cannot delete ${schemasTopic}, because it has schemas. Records that use them would become ` +
      `unreadable, and their ids would be given to other schemas. ${advice}`,
  );
}

/** Retries for `waitMs`, because the leader may just be changing or loading the registry. */
async function readFromLeader(core: BrokerCore, waitMs: Millis) {
  const { clock, timers, schemas, callPeer } = core;
  const endMs = clock.monotonicMs() + waitMs;
  for (;;) {
    const leader = schemas.find();
    const timeoutMs = Math.max(Math.ceil(endMs - clock.monotonicMs()), retryBackoffMs);
    const result = isFailure(leader)
      ? leader
      : await callPeer(hasLiveSchemas, {}, { ...leader, timeoutMs });
    if (!isFailure(result) || clock.monotonicMs() >= endMs) return result;
    await sleep(timers, retryBackoffMs);
  }
}
