import { crc32c } from "@sordini/base";
import type { PartitionRef } from "@sordini/metadata";
import { BatchBuilder } from "@sordini/records";
import type { TestCluster } from "./cluster.ts";

interface Batch {
  readonly id: number;
  readonly sequence?: number;
  readonly value?: string;
  /** The batch has one record for each timestamp. */
  readonly timestamps?: readonly number[];
}

export function bytesOf({ id, sequence = 0, value = "x", timestamps = [1000] }: Batch): Uint8Array {
  const builder = new BatchBuilder({ bytesMax: 1000 });
  for (const timestamp of timestamps) builder.append({ key: "k", value }, timestamp);
  return builder.build({ crc32c, producer: { id, epoch: 0, baseSequence: sequence } });
}

export async function send(cluster: TestCluster, ref: PartitionRef, batch: Batch) {
  const { responses } = cluster.at(cluster.state(ref).leader).sendBatches(ref, bytesOf(batch));
  await cluster.time.until(() => responses.length > 0);
  return responses[0];
}
