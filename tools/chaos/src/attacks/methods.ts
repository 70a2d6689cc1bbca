import { field, integer } from "./protobuf.ts";
import type { Target } from "./attack.ts";

// The messages of proto/ that attacks send, by field number.

export const methods = {
  produce: "/sordini.client.v1.ClientService/Produce",
  consume: "/sordini.client.v1.ClientService/Consume",
  getMetadata: "/sordini.client.v1.ClientService/GetMetadata",
  listOffsets: "/sordini.client.v1.ClientService/ListOffsets",
  createTopics: "/sordini.admin.v1.AdminService/CreateTopics",
  deleteTopics: "/sordini.admin.v1.AdminService/DeleteTopics",
  createPartitions: "/sordini.admin.v1.AdminService/CreatePartitions",
  alterConfigs: "/sordini.admin.v1.AdminService/AlterConfigs",
  describeConfigs: "/sordini.admin.v1.AdminService/DescribeConfigs",
  electLeaders: "/sordini.admin.v1.AdminService/ElectLeaders",
  replicate: "/sordini.peer.v1.ReplicationService/Replicate",
  deliver: "/sordini.peer.v1.RaftService/Deliver",
} as const;

export interface ConsumeShape {
  readonly partitions: readonly number[];
  readonly creditBytes: number;
  readonly maxWaitMs: number;
  readonly offset: number;
  readonly assignmentId?: number;
}

export function consumeRequest(target: Target, shape: ConsumeShape): Buffer {
  const assign = shape.partitions.map((partition) =>
    field(
      1,
      Buffer.concat([
        field(1, target.topicId),
        integer(2, partition),
        integer(3, -1),
        integer(4, shape.offset),
        integer(5, shape.assignmentId ?? 1),
      ]),
    ),
  );
  const waits = [integer(3, shape.creditBytes), integer(4, 1), integer(5, shape.maxWaitMs)];
  return Buffer.concat([...assign, ...waits]);
}

export function produceRequest(
  requestId: number,
  partitions: readonly { readonly partition: number; readonly batches: Uint8Array }[],
  topicId: string,
): Buffer {
  const parts = partitions.map(({ partition, batches }) =>
    field(
      4,
      Buffer.concat([field(1, topicId), integer(2, partition), integer(3, -1), field(4, batches)]),
    ),
  );
  return Buffer.concat([integer(1, requestId), integer(2, 1), integer(3, 5000), ...parts]);
}

export function listOffsetsRequest(
  { topicId }: Target,
  partitions: readonly number[],
  timestampMs: number,
): Buffer {
  return Buffer.concat(
    partitions.map((partition) =>
      field(
        1,
        Buffer.concat([
          field(1, topicId),
          integer(2, partition),
          integer(3, -1),
          integer(4, timestampMs),
        ]),
      ),
    ),
  );
}
