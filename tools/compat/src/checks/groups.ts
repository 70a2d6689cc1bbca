import { until } from "@sordini/toolkit/until";
import {
  type Adapter,
  type GroupProtocol,
  NotTestedError,
  type PreparedClient,
} from "../adapter.ts";
import { kafkajs } from "../clients/kafkajs.ts";
import {
  invoke,
  type Check,
  coordinatorOf,
  createTopic,
  assertEqual,
  type CheckContext,
} from "./context.ts";

const partitions = [0, 1, 2, 3];

/** One consumer of a group. */
class Member {
  readonly adapter: Adapter;

  constructor(adapter: Adapter) {
    this.adapter = adapter;
  }

  async partitions(): Promise<readonly number[]> {
    return (await invoke(this, "progress", {})).partitions;
  }

  async values(): Promise<readonly string[]> {
    return (await invoke(this, "progress", {})).values;
  }
}

interface Membership {
  readonly protocol: GroupProtocol;
  readonly instance?: string;
  /** The group to join. By default it is the check's own group. */
  readonly group?: string;
  /** The client to use. By default it is the client under test. */
  readonly library?: PreparedClient;
}

async function join(
  { openAnother, topic }: CheckContext,
  { protocol, instance, library, group = groupOf(topic) }: Membership,
): Promise<Member> {
  const adapter = await openAnother({ library });
  await invoke({ adapter }, "join", { group, topic, protocol, instance: instance ?? null });
  return new Member(adapter);
}

/** Returns the checks that run with both the classic and the KIP-848 protocol. */
function checksOf(protocol: GroupProtocol, suffix: string): readonly Check[] {
  const addMember = (context: CheckContext) => join(context, { protocol });
  return [
    rebalanceCheck(protocol, `Consumer group rebalance${suffix}`),
    {
      name: `Resume from committed offsets${suffix}`,
      async run(context) {
        await createTopic(context, partitions.length);
        const before = await send(context, "before");
        const first = await addMember(context);
        await untilConsumed([first], before);
        await first.adapter.close();
        const after = await send(context, "after");
        const second = await addMember(context);
        await untilConsumed([second], after);
        assertEqual((await second.values()).toSorted(), after.toSorted());
      },
    },
    {
      name: `Rebalance after a member crashes${suffix}`,
      async run(context) {
        await createTopic(context, partitions.length);
        const [survivor, crashing] = [await addMember(context), await addMember(context)];
        await untilBalanced([survivor, crashing]);
        kill(crashing);
        const sent = await send(context, "a");
        await untilConsumed([survivor], sent);
        await untilBalanced([survivor]);
      },
    },
    {
      name: `Group coordinator failover${suffix}`,
      async run(context) {
        await createTopic(context, partitions.length);
        const members = [await addMember(context), await addMember(context)];
        await untilBalanced(members);
        const nodeId = await coordinatorOf(context, "__consumer_offsets", groupOf(context.topic));
        const coordinator = context.cluster.node(nodeId);
        await coordinator.kill();
        try {
          await untilConsumed(members, await send(context, "a"));
          await untilBalanced(members);
        } finally {
          await coordinator.start();
        }
      },
    },
    {
      name: `Static membership${suffix}`,
      async run(context) {
        await createTopic(context, partitions.length);
        const addStaticMember = (instance: string) => join(context, { protocol, instance });
        const [staying, leaving] = [
          await addStaticMember("staying"),
          await addStaticMember("leaving"),
        ];
        await untilBalanced([staying, leaving]);
        const before = await leaving.partitions();
        await leaving.adapter.close();
        const restarted = await addStaticMember("leaving");
        await untilBalanced([staying, restarted]);
        assertEqual(sorted(await restarted.partitions()), sorted(before));
        await untilConsumed([staying, restarted], await send(context, "a"));
      },
    },
  ];
}

function rebalanceCheck(protocol: GroupProtocol, name: string): Check {
  return {
    name,
    async run(context) {
      await createTopic(context, partitions.length);
      const addMember = () => join(context, { protocol });
      const members = [await addMember(), await addMember()];
      await untilBalanced(members);
      const sent = await send(context, "a");
      await untilConsumed(members, sent);
      assertEqual((await consumedBy(members)).length, sent.length);
      await members.pop()?.adapter.close();
      await untilBalanced(members);
    },
  };
}

function sorted(numbers: readonly number[]): readonly number[] {
  return numbers.toSorted((a, b) => a - b);
}

function kill({ adapter }: Member): void {
  if (adapter.kill === undefined) throw new NotTestedError("The adapter cannot be killed.");
  adapter.kill();
}

export const groupChecks: readonly Check[] = [
  ...checksOf("classic", ""),
  rebalanceCheck("cooperative", "Cooperative rebalancing (KIP-429)"),
  {
    name: "Independent groups and idle members",
    async run(context) {
      await createTopic(context, 1);
      const addMember = (group: string) => join(context, { protocol: "classic", group });
      const name = groupOf(context.topic);
      const [one, two] = [await addMember(name), await addMember(name)];
      const other = await addMember(`${name}-too`);
      await until(
        () => "one of two members has the only partition",
        async () => {
          const assignments = await Promise.all([one, two].map((member) => member.partitions()));
          return assignments.flat().length === 1;
        },
      );
      const sent = await send(context, "a");
      await Promise.all([untilConsumed([one, two], sent), untilConsumed([other], sent)]);
    },
  },
  {
    name: "Manual offset commit and consumer lag",
    async run(context) {
      await createTopic(context, 1);
      const offset = 40;
      const remaining = (await send(context, "a")).slice(offset);
      const target = { topic: context.topic, group: groupOf(context.topic) };
      await invoke(context, "commit", { ...target, offset });
      assertEqual(await invoke(context, "lag", target), remaining.length);
      const next = await join(context, { protocol: "classic" });
      await untilConsumed([next], remaining);
      assertEqual(await next.values(), remaining);
    },
  },
  ...checksOf("consumer", " (KIP-848)"),
  {
    name: "Online upgrade of a classic group (KIP-848)",
    run: (context) => upgrade(context, { protocol: "classic" }),
  },
  {
    name: "Online upgrade of a kafkajs group (KIP-848)",
    async run(context) {
      await upgrade(context, { protocol: "classic", library: await kafkajs.prepare() });
    },
  },
];

/** Adds a KIP-848 member to a classic group, lets both consume, and removes the classic member. */
async function upgrade(context: CheckContext, classic: Membership): Promise<void> {
  await createTopic(context, partitions.length);
  const old = await join(context, classic);
  await untilBalanced([old]);
  const upgraded = await join(context, { protocol: "consumer" });
  await untilBalanced([old, upgraded]);
  await untilConsumed([old, upgraded], await send(context, "a"));
  await old.adapter.close();
  await untilBalanced([upgraded]);
  await untilConsumed([upgraded], await send(context, "b"));
}

function groupOf(topic: string): string {
  return `readers-of-${topic}`;
}

/** Produces enough keyed records to reach every partition, and returns their values. */
async function send({ sordini, topic }: CheckContext, name: string): Promise<readonly string[]> {
  await using producer = sordini.producer();
  const values = Array.from({ length: 100 }, (_, i) => `${name} ${i}`);
  await producer.sendMany(
    topic,
    values.map((value) => ({ key: value, value })),
  );
  return values;
}

/** Waits until the partitions are assigned evenly, each to exactly one member. */
function untilBalanced(members: readonly Member[]): Promise<void> {
  let assignments: readonly (readonly number[])[] = [];
  const what = () => `the group is balanced (last assignment: ${JSON.stringify(assignments)})`;
  return until(what, async () => {
    assignments = await Promise.all(members.map((member) => member.partitions()));
    const isEven = assignments.every(({ length }) => length === partitions.length / members.length);
    return isEven && new Set(assignments.flat()).size === partitions.length;
  });
}

async function consumedBy(members: readonly Member[]): Promise<readonly string[]> {
  return (await Promise.all(members.map((member) => member.values()))).flat();
}

function untilConsumed(members: readonly Member[], values: readonly string[]): Promise<void> {
  return until(
    () => "all records are consumed",
    async () => {
      const found = new Set(await consumedBy(members));
      return values.every((value) => found.has(value));
    },
  );
}
