import { failure, isFailure } from "@sordini/base";
import type { TopicPartition } from "@sordini/metadata";
import { apis, type RequestOf } from "@sordini/wire";
import { denialOf } from "../translate/denials.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { withTimeout } from "../translate/timeouts.ts";
import { checkTopicNameLengths } from "../translate/topic-names.ts";
import { handler } from "./handler.ts";

type Request = RequestOf<typeof apis.electLeaders>;

/**
 * ElectLeaders v0-2 elects the preferred replica. Since v1 it can instead elect a replica outside
 * the ISR if no member of the ISR is alive. A null list means all partitions that need an election,
 * and the response then lists only those that changed.
 */
export const electLeaders = handler({
  api: apis.electLeaders,
  versions: [0, 2],
  operations: ["electLeaders"],
  async handle({ electionType, topicPartitions, timeoutMs }, context) {
    checkTopicNameLengths(
      (topicPartitions ?? []).map(({ topic, partitions }) => ({ name: topic, partitions })),
    );
    const partitions = partitionsOf(topicPartitions);
    const election = elections[electionType];
    const reply =
      election === undefined
        ? (denialOf(context, "alter") ??
          failure("INVALID_REQUEST", `Unknown election type ${electionType}: use 0 or 1`))
        : await context.broker.electLeaders(
            { kind: "electLeaders", election, partitions },
            withTimeout(context, timeoutMs),
          );
    if (isFailure(reply)) {
      const refused = (partitions ?? []).map((each) => ({ ...each, ...reply }));
      return { ...outcomeOf(reply), replicaElectionResults: byTopic(refused) };
    }
    return { errorCode: 0, replicaElectionResults: byTopic(reply.results) };
  },
});

/** The election types, at the index of their number. */
const elections = ["preferred", "unclean"] as const;

function partitionsOf(topics: Request["topicPartitions"]): readonly TopicPartition[] | null {
  return (
    topics?.flatMap(({ topic, partitions }) =>
      partitions.map((partition) => ({ topic, partition })),
    ) ?? null
  );
}

function byTopic(results: readonly (TopicPartition & { readonly leader?: number })[]) {
  return [...Map.groupBy(results, ({ topic }) => topic)].map(([topic, ofTopic]) => ({
    topic,
    partitionResult: ofTopic.map((each) => ({
      partitionId: each.partition,
      leaderId: each.leader,
      ...outcomeOf(each),
    })),
  }));
}
