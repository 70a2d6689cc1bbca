import { crc32c } from "@sordini/base";
import { schemasTopic } from "@sordini/model/schemas";
import { nodeCompression } from "@sordini/compression";
import { BatchBuilder } from "@sordini/records";
import { callerNamed, type ClusterClient } from "../cluster-client.ts";
import { loadCodecs } from "../load-batches.ts";
import { LoadLoop } from "../load-loop.ts";

/** A run never registers this many schemas, so the two registries never choose the same id. */
const idSpacing = 10_000;

/**
 * Another registry, which produces to `_schemas`. Nothing can fence it, so it keeps to its own
 * subjects and ids. It spells its keys differently, which matters once its versions are deleted.
 */
export class ForeignRegistry extends LoadLoop {
  readonly #client: ClusterClient;
  #count = 0;

  constructor(client: ClusterClient) {
    super();
    this.#client = client;
  }

  protected override async next(): Promise<void> {
    const client = this.#client;
    await client.process.sleep(client.chance.within(0, 1_000));
    if (this.isStopped || !(await client.refreshMetadata(schemasTopic))) return;
    const location = client.locate({ topic: schemasTopic, partition: 0 });
    if (location === null) return;
    const { leader, ...partition } = location;
    const partitions = [{ ...partition, batches: this.#nextBatch() }];
    const call = { caller: callerNamed("foreign registry"), timeoutMs: 900 };
    await client.request(leader, "produce a foreign schema", async ({ api }) => {
      const { promise, resolve } = Promise.withResolvers<null>();
      void api.produce({ acks: -1, partitions, onResult: () => resolve(null) }, call);
      return promise;
    });
  }

  #nextBatch(): Uint8Array {
    const { chance, process } = this.#client;
    this.#count += 1;
    const name = { subject: `foreign-${this.#count}`, version: 1 };
    const schema = JSON.stringify({ name: name.subject });
    const key = JSON.stringify({ ...name, magic: 1, keytype: "SCHEMA" });
    const value = JSON.stringify({ ...name, id: this.#count * idSpacing, schema, deleted: false });
    const builder = new BatchBuilder({ bytesMax: 1_000 });
    builder.append({ key, value }, process.wallMs());
    const compressWith = { codec: chance.pick(loadCodecs), compression: nodeCompression };
    return builder.build({ crc32c, compressWith });
  }
}
