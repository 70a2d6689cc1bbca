import { crc32c, isFailure } from "@sordini/base";
import { topicByName } from "@sordini/metadata";
import { BatchBuilder } from "@sordini/records";
import type { SimCluster } from "../cluster/sim-cluster.ts";
import { callerNamed, callMs, ClusterClient, type Location } from "./cluster-client.ts";
import { LoadLoop } from "./load-loop.ts";

export const acksOneTopic = "acks-one";
const value = "x".repeat(400);

/**
 * Writes about 8 kB/s with `acks=1`, so a leader that stops often has records that no follower has,
 * and a follower that returns has a backlog. No history tracks them, because they may be lost.
 */
export class AcksOneLoad extends LoadLoop {
  readonly #client: ClusterClient;

  constructor(cluster: SimCluster) {
    super();
    this.#client = new ClusterClient(cluster);
  }

  protected override async next(): Promise<void> {
    const client = this.#client;
    const location = client.locate({ topic: acksOneTopic, partition: 0 });
    if (location !== null) void this.#send(location);
    else if (topicByName(client.cluster.image, acksOneTopic) === undefined) await this.#create();
    else await client.refreshMetadata(acksOneTopic);
    await client.process.sleep(client.chance.within(0, 120));
  }

  async #create(): Promise<void> {
    const { replicationFactor } = this.#client.cluster.shape;
    const configs = [{ key: "max.message.bytes", value: "1000" }];
    const topic = {
      name: acksOneTopic,
      partitions: 1,
      replicationFactor,
      assignments: [],
      configs,
    };
    await this.#client.submit(
      { kind: "createTopics", validateOnly: false, topics: [topic] },
      callMs,
    );
  }

  async #send({ leader, ...partition }: Location): Promise<void> {
    const client = this.#client;
    const builder = new BatchBuilder({ bytesMax: 1_000 });
    builder.append({ key: null, value }, Math.floor(client.process.wallMs()));
    const partitions = [{ ...partition, batches: builder.build({ crc32c }) }];
    const context = { caller: callerNamed(acksOneTopic), timeoutMs: callMs };
    const result = await client.request(leader, "produce", ({ api }) => {
      return new Promise<object>((resolve) => {
        void api.produce({ acks: 1, partitions, onResult: (_, each) => resolve(each) }, context);
      });
    });
    if (result.outcome === "responded" && !isFailure(result.reply)) {
      client.cluster.counts.add("records written with acks=1");
    } else client.invalidateMetadata(acksOneTopic);
  }
}
