import { type Failure, failure, isFailure } from "@sordini/base";
import {
  type CreatePartitions,
  type CreateTopics,
  type DeleteTopics,
  isInternalTopic,
  partitionsPerPlanMax,
  topicById,
  topicByName,
} from "@sordini/metadata";
import type { CursorResult, FetchPartition, FetchRound, ProduceRequest } from "../api.ts";
import type { ClusterView } from "../controller/cluster-view.ts";
import type { QuotaAccount } from "../quotas/client-quotas.ts";
import type { NodeCore } from "./core.ts";
import type { QuotaRule } from "./operation.ts";

// These are the values for the `quota` column of the operation table.

/** Charges the batches of a produce request. They are appended even if that leaves a debt. */
export function producedBytes<Request extends Pick<ProduceRequest, "partitions">>(): QuotaRule<
  Request,
  object
> {
  return {
    key: "producer_byte_rate",
    apply({ partitions }, account) {
      account.charge(sum(partitions.map(({ batches }) => batches.length)));
      return null;
    },
  };
}

/** Charges the batches that a fetch returns. A throttled fetch leaves its cursor untouched. */
export function fetchedBytes<Request extends { readonly round: FetchRound }>(): QuotaRule<
  Request,
  readonly CursorResult<FetchPartition>[]
> {
  return {
    key: "consumer_byte_rate",
    apply(request, account) {
      if (account.pauseIfInDebt()) return { response: [] };
      // Small responses keep the pauses short. The first batch is returned whatever its size.
      const bytesMax = Math.min(request.round.bytesMax, Math.ceil(account.burst() / 2));
      return {
        request: { ...request, round: { ...request.round, bytesMax } },
        amend(results) {
          const sizes = results.map(({ result }) => ("error" in result ? 0 : result.sizeBytes));
          account.charge(sum(sizes));
          return results;
        },
      };
    },
  };
}

/** The number of partitions that a command would create or delete, by topic name. */
type Mutations = ReadonlyMap<string, number>;

interface TopicResults {
  readonly topics: readonly { readonly name: string | null }[];
}

/** The rules of the admin commands that count against `controller_mutation_rate` (KIP-599). */
export const mutationRules: Readonly<Record<string, object>> = {
  createTopics: mutatedPartitions<CreateTopics>(({ topics, validateOnly }, view) => {
    if (validateOnly) return [];
    const created = topics.filter(({ name }) => !view.image.topicIds.has(name));
    return created.map(({ name, partitions, assignments }) => {
      const count = partitions === -1 ? view.setting("num.partitions") : partitions;
      return [name, assignments.length > 0 ? assignments.length : count];
    });
  }),
  createPartitions: mutatedPartitions<CreatePartitions>(({ topics, validateOnly }, { image }) => {
    if (validateOnly) return [];
    return topics.map(({ name, count }) => {
      const current = topicByName(image, name)?.partitions.size ?? count;
      return [name, count - current];
    });
  }),
  deleteTopics: mutatedPartitions<DeleteTopics>(({ names, topicIds }, { image }) => {
    const byName = names.flatMap((name) => topicByName(image, name) ?? []);
    const byId = topicIds.flatMap((topicId) => topicById(image, topicId) ?? []);
    return [...byName, ...byId].map(({ name, partitions }) => [name, partitions.size]);
  }),
};

/**
 * Charges a command before it is forwarded, so that concurrent commands cannot all use the same
 * tokens. The topics that the controller refuses are refunded.
 */
function mutatedPartitions<Command>(
  count: (command: Command, view: ClusterView) => readonly (readonly [string, number])[],
): QuotaRule<Command, TopicResults, NodeCore> {
  return {
    key: "controller_mutation_rate",
    apply(command, account, { core, context }) {
      // The controller refuses any other count.
      const isValid = (partitions: number) => partitions > 0 && partitions <= partitionsPerPlanMax;
      const mutations = new Map(count(command, core.view).filter(([, each]) => isValid(each)));
      if (mutations.size === 0) return null;
      const refusal = context.predatesQuotaErrors === true ? null : checkMutationRate(account);
      if (refusal !== null) return refusal;
      account.charge(sum(mutations.values()));
      return {
        request: command,
        amend(reply) {
          const refused = refusedPartitions(mutations, reply);
          if (refused > 0) account.refund(refused);
          return reply;
        },
      };
    },
  };
}

function refusedPartitions(mutations: Mutations, { topics }: TopicResults): number {
  const changed = new Set(topics.filter((each) => !isFailure(each)).map(({ name }) => name));
  return sum([...mutations].map(([name, partitions]) => (changed.has(name) ? 0 : partitions)));
}

function checkMutationRate(account: QuotaAccount): Failure | null {
  const delayMs = account.delayMs();
  if (delayMs === 0) return null;
  // A refused command costs nothing, but its connection pauses until the debt is repaid.
  account.charge(0);
  return failure(
    "THROTTLING_QUOTA_EXCEEDED",
    `This client has exceeded its controller_mutation_rate quota. Retry in ${delayMs} ms.`,
  );
}

/**
 * Charges the topics that are created automatically. A client in debt creates none, and is not
 * paused, because it needs the same requests to find the leaders of its existing topics.
 */
export const autoCreatedPartitions: QuotaRule<readonly string[], readonly (Failure | null)[]> = {
  key: "controller_mutation_rate",
  apply(names, _, { core: { view, quotas, topicCreator }, context: { caller } }) {
    const missing = topicCreator.creatable(names).filter((name) => !isInternalTopic(name));
    const account = quotas.accountOf({ caller }, "controller_mutation_rate");
    if (account === null || missing.length === 0) return null;
    if (account.delayMs() > 0) return { response: names.map(() => null) };
    account.charge(missing.length * view.setting("num.partitions"));
    return null;
  },
};

function sum(amounts: Iterable<number>): number {
  let total = 0;
  for (const amount of amounts) total += amount;
  return total;
}
