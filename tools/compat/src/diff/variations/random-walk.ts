import { Prng, randomBelow } from "@sordini/base";
import { compressionCodecs } from "@sordini/records";
import { type Api, apis } from "@sordini/wire";
import { baseTimeMs, batch } from "../batches.ts";
import {
  commitRequest,
  createTopic,
  deleteRecordsRequest,
  fetchRequest,
  listOffsetsRequest,
  nonMember,
  offsetFetchRequest,
  produceRequest,
} from "../fixtures.ts";
import type { Request, Scenario } from "../session.ts";

const steps = 100;

/** A seeded sequence of writes, reads, deletions and commits on one partition, in any version. */
export function randomWalk(seed: number): Scenario {
  return {
    name: `random-walk-${seed}`,
    async run(session) {
      const rng = new Prng(seed);
      const below = (bound: number) => randomBelow(rng, bound);
      const topic = await createTopic(session);
      const groupId = session.names.create("group");
      let step = 0;
      let written = 0;
      const send = <A extends Api>(api: A, detail: string, request: Request<A>) => {
        const [first, last] = api.versions;
        const options = {
          label: `step ${step}, ${detail}`,
          version: first + below(last - first + 1),
        };
        return session.compare(api, options, request);
      };
      const produce = () => {
        const records = Array.from({ length: 1 + below(3) }, () => {
          return { value: `${written++}`, timestamp: baseTimeMs + step + below(20) };
        });
        const codec = compressionCodecs[below(4)] ?? "none";
        return send(apis.produce, codec, produceRequest(topic, batch(records, { codec })));
      };
      const actions: readonly ((offset: number, time: number) => Promise<unknown>)[] = [
        produce,
        produce,
        (offset) =>
          send(apis.fetch, `at ${offset}`, { ...fetchRequest(topic, offset), maxBytes: 1 }),
        (_, time) =>
          send(apis.listOffsets, `t+${time}`, listOffsetsRequest(topic, baseTimeMs + time)),
        (_, time) => send(apis.listOffsets, "by name", listOffsetsRequest(topic, -1 - (time % 3))),
        (offset) =>
          send(apis.deleteRecords, `${offset >> 1}`, deleteRecordsRequest(topic, offset >> 1)),
        (offset) =>
          send(apis.offsetCommit, `${offset}`, commitRequest(nonMember(groupId), topic, offset)),
        () => send(apis.offsetFetch, "committed", offsetFetchRequest(groupId, topic)),
      ];
      for (; step < steps; step++) {
        await actions[below(actions.length)]?.(below(written + 2), below(step + 25));
      }
    },
  };
}
