import { field, integer } from "./protobuf.ts";
import type { Target } from "./attack.ts";

// Builds the gRPC requests that the attacks send. The field numbers are those in proto/.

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

export interface ConsumeOptions {
  readonly partitions: readonly number[];
  readonly creditBytes: number;
  readonly maxWaitMs: number;
  readonly offset: number;
  readonly assignmentId?: number;
}

export function consumeRequest(target: Target, options: ConsumeOptions): Buffer {
  const assign = options.partitions.map((partition) =>
    field(
      1,
      Buffer.concat([
        field(1, target.topicId),
        integer(2, partition),
        integer(3, -1),
        integer(4, options.offset),
        integer(5, options.assignmentId ?? 1),
      ]),
    ),
  );
  const waits = [integer(3, options.creditBytes), integer(4, 1), integer(5, options.maxWaitMs)];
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
