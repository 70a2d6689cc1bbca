import { isFailure, type Failure, type Millis } from "@sordini/base";
import type { AdminCommand, CommandReply } from "@sordini/metadata";
import { InvariantViolation } from "../checkers/cluster-view.ts";
import { linearizableByKey } from "../checkers/metadata/linearizable.ts";
import {
  type TopicResponse,
  type TopicCall,
  topicModel,
  type TopicOperation,
} from "../checkers/metadata/topic-model.ts";
import type { CallResult } from "../network/call.ts";

/** The outcome of a request that never arrived, or whose error guarantees that it had no effect. */
export const withoutEffect = Symbol("without effect");

/** Records the administrators' topic operations, and checks that they are linearizable (I12). */
export class TopicHistory {
  readonly #operations: (TopicOperation | null)[] = [];
  readonly #now: () => Millis;

  constructor(now: () => Millis) {
    this.#now = now;
  }

  /** Records the start of a call. Pass its outcome to the returned function, at most once. */
  begin(call: TopicCall): (response: TopicResponse | null | typeof withoutEffect) => void {
    const calledAt = this.#now();
    const index = this.#operations.push({ call, calledAt, returned: null }) - 1;
    return (response) => {
      if (response === null) return;
      if (response === withoutEffect) this.#operations[index] = null;
      else this.#operations[index] = { call, calledAt, returned: { at: this.#now(), response } };
    };
  }

  /** Throws InvariantViolation if no order of the operations explains the responses. */
  check(): void {
    const known = this.#operations.filter((operation) => operation !== null);
    for (const part of linearizableByKey(topicModel, known, ({ name }) => name)) {
      if (part.verdict === "yes") continue;
      const reason =
        part.verdict === "no"
          ? JSON.stringify(part.stuckAt, withMapEntries)
          : "the search hit its cap";
      throw new InvariantViolation("I12", `topic ${part.key} is not linearizable: ${reason}`);
    }
  }
}

function withMapEntries(_key: string, value: unknown): unknown {
  return value instanceof Map ? [...value] : value;
}

// These errors guarantee that the command had no effect.
const refusals: ReadonlySet<string> = new Set([
  "BROKER_NOT_AVAILABLE",
  "INVALID_REPLICATION_FACTOR",
  "INVALID_PARTITIONS",
  "NOT_CONTROLLER",
  "THROTTLING_QUOTA_EXCEEDED",
]);

const responses: Readonly<Record<string, TopicResponse>> = {
  TOPIC_ALREADY_EXISTS: { kind: "exists" },
  UNKNOWN_TOPIC_OR_PARTITION: { kind: "absent" },
};

/** Translates the result of a command about one topic. Returns null if the outcome is unknown. */
export function responseOf(
  command: AdminCommand,
  result: CallResult<CommandReply | Failure>,
): TopicResponse | null | typeof withoutEffect {
  if (result.outcome === "notSent") return withoutEffect;
  if (result.outcome !== "responded") return null;
  const found = isFailure<CommandReply>(result.reply) ? result.reply : resultIn(result.reply);
  if (found === undefined) return null;
  if (!isFailure<{ readonly topicId?: string | null }>(found)) {
    return { kind: "done", topicId: found.topicId ?? null };
  }
  if (command.kind === "createPartitions" && found.error === "INVALID_PARTITIONS") {
    return { kind: "notMore" };
  }
  return responses[found.error] ?? (refusals.has(found.error) ? withoutEffect : null);
}

type TopicResult = { readonly topicId?: string | null } | Failure;

/** Returns the only result in the reply. */
function resultIn(reply: CommandReply): TopicResult | undefined {
  switch (reply.kind) {
    case "createTopics":
    case "deleteTopics":
    case "createPartitions":
      return reply.topics[0] as TopicResult;
    case "alterConfigs":
      return reply.results[0] as TopicResult;
    default:
      return undefined;
  }
}
