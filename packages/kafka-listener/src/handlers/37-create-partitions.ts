import { failure, isFailure } from "@sordini/base";
import { type NewPartitions, topicResource } from "@sordini/metadata";
import { apis, type RequestOf } from "@sordini/wire";
import { denialOf } from "../translate/denials.ts";
import { outcomeOf } from "../translate/outcome.ts";
import { withTimeout } from "../translate/timeouts.ts";
import { uniqueBy } from "../translate/unique.ts";
import { handler } from "./handler.ts";

type Topic = RequestOf<typeof apis.createPartitions>["topics"][number];

/** CreatePartitions v0-3 raises the partition count of topics, optionally with assignments. */
export const createPartitions = handler({
  api: apis.createPartitions,
  versions: [0, 3],
  operations: ["createPartitions"],
  async handle({ topics, timeoutMs, validateOnly }, context) {
    // An empty list is an error. Only null lets the controller assign the replicas.
    const unassigned = topics.filter(({ assignments }) => assignments?.length === 0);
    const grown = topics
      .filter(({ assignments }) => assignments?.length !== 0)
      .map(toNewPartitions);
    const command = { kind: "createPartitions", validateOnly, topics: grown } as const;
    const reply = await context.broker.createPartitions(command, {
      ...withTimeout(context, timeoutMs),
      predatesQuotaErrors: context.version < quotaErrorsSince,
    });
    const results = isFailure(reply) ? grown.map(({ name }) => ({ name, ...reply })) : reply.topics;
    const refused = unassigned.map(({ name }) => ({
      name,
      ...(denialOf(context, "alter", topicResource(name)) ?? noAssignments),
    }));
    const unique = uniqueBy([...results, ...refused], ({ name }) => name);
    return { results: unique.map((each) => ({ name: each.name, ...outcomeOf(each) })) };
  },
});

/** The first version whose clients understand THROTTLING_QUOTA_EXCEEDED (KIP-599). */
const quotaErrorsSince = 3;

const noAssignments = failure(
  "INVALID_REPLICA_ASSIGNMENT",
  "The list of assignments is empty; assign every new partition, or send null",
);

/** The assignments apply to the last partitions of the new total. */
function toNewPartitions({ name, count, assignments }: Topic): NewPartitions {
  const added = assignments ?? [];
  // A partition number outside the 32-bit range would fail the whole command, not just this topic.
  const first = Math.max(0, count - added.length);
  return {
    name,
    count,
    assignments: added.map(({ brokerIds: replicas }, i) => ({ partition: first + i, replicas })),
  };
}
