import {
  type JobState,
  type NewTopic,
  NonRetriableError,
  type QueueRunOptions,
  RetryAfter,
  string,
} from "@sordini/client";
import { topicByName } from "@sordini/metadata";
import { keepsAll, type Shape } from "../../src/cluster/shape.ts";
import { createSdk } from "../../src/workload/sdk-client.ts";
import { SmallCluster } from "../cluster/small-cluster.ts";

export const topic = { name: "jobs", value: string } as const;
export const threeBrokers = { brokers: 3, replicationFactor: 3, minInsync: 2, combined: false };

/** Runs a test with the real SDK and listener against brokers in memory, in virtual time. */
export async function withQueue(
  options: { readonly shape?: Partial<Shape>; readonly topic?: Partial<NewTopic> },
  body: (fixture: ReturnType<typeof fixtureOf>) => Promise<void>,
): Promise<void> {
  const small = await SmallCluster.started({
    controllers: 1,
    brokers: 1,
    replicationFactor: 1,
    combined: true,
    retention: keepsAll,
    messageBytesMax: 1 << 20,
    segmentBytes: 1 << 20,
    compression: "producer",
    timestampType: "CreateTime",
    ...options.shape,
  });
  const fixture = fixtureOf(small);
  const created = fixture.admin.createTopics([{ name: topic.name, ...options.topic }]);
  const running = created.then(() => body(fixture));
  let isSettled = false;
  void Promise.allSettled([running]).then(() => (isSettled = true));
  await small.until(() => isSettled, 120_000);
  await running;
}

function fixtureOf({ cluster }: SmallCluster) {
  const process = cluster.newClient();
  const sdk = createSdk(cluster, process, { worksWithKafka: true, requestTimeoutMs: 30_000 });
  const open = (group: string) => sdk.queue(topic, { group });
  const queue = open("g");
  const until = async (condition: () => boolean | Promise<boolean>): Promise<void> => {
    while (!(await condition())) await process.sleep(50);
  };
  /** Runs all ready jobs, and returns them. Unless `isFixed`, a job's value decides its outcome. */
  const work = async ({ group = "g", isFixed = false } = {}, options: QueueRunOptions = {}) => {
    const worker = open(group);
    const started: string[] = [];
    const running = worker.run(
      ({ value }, { attempt }) => {
        started.push(`${value.slice(0, 20)}#${attempt}`);
        if (isFixed) return;
        if (value.startsWith("bad")) throw new NonRetriableError(`Invalid for ${group}`);
        if (value.startsWith("later")) throw new RetryAfter(3_600_000);
        if (value.startsWith("flaky")) throw new RangeError("Try again");
      },
      { concurrency: 100, deadLetter: "failed", ...options },
    );
    await until(async () => {
      const found = await sdk.admin().describeQueue(group, { topics: [topic.name] });
      return found.workers.length > 0 && found.unfinished === found.retrying;
    });
    await Promise.all([worker.close(), running]);
    return started.sort();
  };
  const values = async (state: JobState, { limit = 2, group = "g" } = {}) => {
    const all: (string | null)[] = [];
    for (let cursor: string | null | undefined; cursor !== null;) {
      const page = await open(group).list(state, { limit, cursor });
      all.push(...page.jobs.map(({ value }) => value));
      ({ cursor } = page);
    }
    return all;
  };
  const leader = () =>
    cluster.node(topicByName(cluster.image, topic.name)?.partitions.get(0)?.leader ?? -1);
  const add = (...all: string[]) => queue.addMany(all.map((value) => ({ value })));
  return { cluster, process, sdk, admin: sdk.admin(), queue, until, work, values, leader, add };
}
