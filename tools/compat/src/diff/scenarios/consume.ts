import { apis } from "@sordini/wire";
import { baseTimeMs, batch } from "../batches.ts";
import {
  createFilledTopic,
  createTopic,
  deleteRecordsRequest,
  fetchRequest,
  listOffsetsRequest,
  produceRequest,
  type Topic,
} from "../fixtures.ts";
import type { Scenario, Session } from "../session.ts";

/** Named offsets and timestamp lookups, in an empty log, a filled log and after DeleteRecords. */
export const offsetLookup: Scenario = {
  name: "offset-lookup",
  async run(session) {
    await lookUpAll(session, await createTopic(session), "empty log");
    const topic = await createFilledTopic(session);
    for (const timestamp of [-3, -4, -5, -6, -7]) {
      const request = listOffsetsRequest(topic, timestamp);
      await session.compareVersions(apis.listOffsets, `timestamp ${timestamp}`, request);
    }
    await lookUpAll(session, topic, "filled log");
    for (const offset of [3, 1, 7, 6]) {
      const label = `delete before ${offset}`;
      await session.compare(apis.deleteRecords, label, deleteRecordsRequest(topic, offset));
      await lookUpAll(session, topic, label);
    }
    const compacted = await createFilledTopic(session, {
      configs: { "cleanup.policy": "compact" },
    });
    await session.compare(apis.deleteRecords, "compacted", deleteRecordsRequest(compacted, 1));
  },
};

/** Size limits and incremental sessions of Fetch (KIP-74, KIP-227). */
export const fetchSessions: Scenario = {
  name: "fetch-sessions",
  async run(session) {
    const first = await createFilledTopic(session, { alias: "first" });
    const second = await createFilledTopic(session, { alias: "second" });
    const both = (offset: number) => [first, second].flatMap((t) => fetchRequest(t, offset).topics);
    const base = fetchRequest(first);
    for (const maxBytes of [1, 100, 200, 300, 400]) {
      await session.compare(apis.fetch, `maxBytes ${maxBytes}`, {
        ...base,
        topics: both(0),
        maxBytes,
      });
    }
    const waiting = { ...fetchRequest(first, 6), minBytes: 1, maxWaitMs: 20 };
    await session.compare(apis.fetch, "waits in vain", waiting);

    const opening = { ...base, topics: both(6), sessionEpoch: 0 };
    const { sessionId = 0 } = (await session.compare(apis.fetch, "open", opening)) ?? {};
    const next = (sessionEpoch: number) => ({ ...base, sessionId, sessionEpoch, topics: [] });
    await session.compare(apis.fetch, "nothing new", next(1));
    await session.send(apis.produce, produceRequest(second, batch(["new"])));
    await session.compare(apis.fetch, "one partition changed", next(2));
    await session.compare(apis.fetch, "offset not advanced", next(3));
    await session.compare(apis.fetch, "repeated epoch", next(3));
    const forgottenTopicsData = [{ topic: second.name, topicId: second.topicId, partitions: [0] }];
    await session.compare(apis.fetch, "forget", { ...next(4), forgottenTopicsData });
    await session.compare(apis.fetch, "rewind", {
      ...next(5),
      topics: fetchRequest(first, 4).topics,
    });
    await session.compare(apis.fetch, { label: "names in a session of ids", version: 12 }, next(6));
    await session.compare(apis.fetch, "close", next(-1));
    await session.compare(apis.fetch, "closed session", next(7));
  },
};

async function lookUpAll(session: Session, topic: Topic, state: string): Promise<void> {
  const timestamps = {
    latest: -1,
    earliest: -2,
    "max timestamp": -3,
    "time 0": 0,
    "time of offset 3": baseTimeMs + 30,
    "time after offset 3": baseTimeMs + 31,
    "time after the end": baseTimeMs + 1000,
  };
  for (const [name, timestamp] of Object.entries(timestamps)) {
    await session.compare(
      apis.listOffsets,
      `${state}, ${name}`,
      listOffsetsRequest(topic, timestamp),
    );
  }
  for (const offset of [0, 3, 6, 7]) {
    await session.compare(apis.fetch, `${state}, offset ${offset}`, fetchRequest(topic, offset));
  }
  const topics = [{ topic: topic.name, partitions: [{ partition: 0, leaderEpoch: 0 }] }];
  await session.compare(apis.offsetForLeaderEpoch, state, { topics });
}
