import {
  type Adapter,
  type GroupProtocol,
  type Prepared,
  UnsupportedError,
} from "../adapter.ts";
import { kafkajs } from "../clients/kafkajs.ts";
import { ask, type Check, createTopic, equal, type Surroundings } from "./context.ts";
import { until } from "./until.ts";

const partitions = [0, 1, 2, 3];

/** One consumer of a group. */
class Member {
  readonly adapter: Adapter;

  constructor(adapter: Adapter) {
    this.adapter = adapter;
  }

  async partitions(): Promise<readonly number[]> {
    return (await ask(this, "progress", {})).partitions;
  }

  async values(): Promise<readonly string[]> {
    return (await ask(this, "progress", {})).values;
  }
}

interface Membership {
  readonly protocol: GroupProtocol;
  readonly instance?: string;
  /** For another group than the check's own. */
  readonly group?: string;
  /** For another client than the one that is examined. */
  readonly library?: Prepared;
}

async function join(
  { openAnother, topic }: Surroundings,
  { protocol, instance, library, group = groupOf(topic) }: Membership,
): Promise<Member> {
  const adapter = await openAnother(library);
  await ask({ adapter }, "join", { group, topic, protocol, instance: instance ?? null });
  return new Member(adapter);
}

/** What users of groups lean on, over one of the protocols. */
function checksOf(protocol: GroupProtocol, suffix: string): readonly Check[] {
  const enter = (surroundings: Surroundings) => join(surroundings, { protocol });
  return [
    shares(protocol, suffix),
    {
      name: `goes on where its group has stopped${suffix}`,
      async run(surroundings) {
        await createTopic(surroundings, partitions.length);
        const before = await send(surroundings, "before");
        const first = await enter(surroundings);
        await haveRead([first], before);
        await first.adapter.close();
        const after = await send(surroundings, "after");
        const second = await enter(surroundings);
        await haveRead([second], after);
        equal((await second.values()).toSorted(), after.toSorted());
      },
    },
    {
      name: `takes over from a member of its group that died${suffix}`,
      async run(surroundings) {
        await createTopic(surroundings, partitions.length);
        const [heir, dying] = [await enter(surroundings), await enter(surroundings)];
        await shareOut([heir, dying]);
        kill(dying);
        const sent = await send(surroundings, "a");
        await haveRead([heir], sent);
        await shareOut([heir]);
      },
    },
    {
      name: `reads on when its group's coordinator is killed${suffix}`,
      async run(surroundings) {
        await createTopic(surroundings, partitions.length);
        const members = [await enter(surroundings), await enter(surroundings)];
        await shareOut(members);
        const coordinator = surroundings.cluster.node(await coordinatorOf(surroundings));
        await coordinator.kill();
        try {
          await haveRead(members, await send(surroundings, "a"));
          await shareOut(members);
        } finally {
          await coordinator.start();
        }
      },
    },
    {
      name: `finds its partitions again in its group, under its name${suffix}`,
      async run(surroundings) {
        await createTopic(surroundings, partitions.length);
        const enterAs = (instance: string) => join(surroundings, { protocol, instance });
        const [staying, leaving] = [await enterAs("staying"), await enterAs("leaving")];
        await shareOut([staying, leaving]);
        const before = await leaving.partitions();
        await leaving.adapter.close();
        const back = await enterAs("leaving");
        await shareOut([staying, back]);
        equal(inOrder(await back.partitions()), inOrder(before));
        await haveRead([staying, back], await send(surroundings, "a"));
      },
    },
  ];
}

function shares(protocol: GroupProtocol, suffix: string): Check {
  return {
    name: `shares partitions out in a group${suffix}`,
    async run(surroundings) {
      await createTopic(surroundings, partitions.length);
      const enter = () => join(surroundings, { protocol });
      const members = [await enter(), await enter()];
      await shareOut(members);
      const sent = await send(surroundings, "a");
      await haveRead(members, sent);
      equal((await readBy(members)).length, sent.length);
      await members.pop()?.adapter.close();
      await shareOut(members);
    },
  };
}

function inOrder(numbers: readonly number[]): readonly number[] {
  return numbers.toSorted((a, b) => a - b);
}

function kill({ adapter }: Member): void {
  if (adapter.kill === undefined) throw new UnsupportedError("it cannot be killed");
  adapter.kill();
}

export const sharing: readonly Check[] = [
  ...checksOf("classic", ""),
  shares("cooperative", ", in steps (KIP-429)"),
  {
    name: "reads what other groups read, and waits for a part in its group",
    async run(surroundings) {
      await createTopic(surroundings, 1);
      const enter = (group: string) => join(surroundings, { protocol: "classic", group });
      const name = groupOf(surroundings.topic);
      const [one, two] = [await enter(name), await enter(name)];
      const other = await enter(`${name}-too`);
      await until(
        () => "one of two members has the only partition",
        async () => {
          const parts = await Promise.all([one, two].map((member) => member.partitions()));
          return parts.flat().length === 1;
        },
      );
      const sent = await send(surroundings, "a");
      await Promise.all([haveRead([one, two], sent), haveRead([other], sent)]);
    },
  },
  {
    name: "commits an offset for its group by hand, and computes the lag",
    async run(surroundings) {
      await createTopic(surroundings, 1);
      const offset = 40;
      const left = (await send(surroundings, "a")).slice(offset);
      const place = { topic: surroundings.topic, group: groupOf(surroundings.topic) };
      await ask(surroundings, "commit", { ...place, offset });
      equal(await ask(surroundings, "lag", place), left.length);
      const next = await join(surroundings, { protocol: "classic" });
      await haveRead([next], left);
      equal(await next.values(), left);
    },
  },
  ...checksOf("consumer", " (KIP-848)"),
  {
    name: "changes the protocol of its group member by member (KIP-848)",
    run: (surroundings) => upgrade(surroundings, { protocol: "classic" }),
  },
  {
    name: "upgrades a classic group of kafkajs (KIP-848)",
    async run(surroundings) {
      await upgrade(surroundings, { protocol: "classic", library: await kafkajs.prepare() });
    },
  },
];

/** A member of the consumer protocol joins a classic one; both read; the classic one leaves. */
async function upgrade(surroundings: Surroundings, classic: Membership): Promise<void> {
  await createTopic(surroundings, partitions.length);
  const old = await join(surroundings, classic);
  await shareOut([old]);
  const renewed = await join(surroundings, { protocol: "consumer" });
  await shareOut([old, renewed]);
  await haveRead([old, renewed], await send(surroundings, "a"));
  await old.adapter.close();
  await shareOut([renewed]);
  await haveRead([renewed], await send(surroundings, "b"));
}

function groupOf(topic: string): string {
  return `readers-of-${topic}`;
}

/** As many records as have some for every partition. */
async function send({ sordini, topic }: Surroundings, name: string): Promise<readonly string[]> {
  await using producer = sordini.producer();
  const values = Array.from({ length: 100 }, (_, i) => `${name} ${i}`);
  await producer.sendMany(
    topic,
    values.map((value) => ({ key: value, value })),
  );
  return values;
}

/** Resolves when each member has its part, and all together have everything once. */
function shareOut(members: readonly Member[]): Promise<void> {
  let parts: readonly (readonly number[])[] = [];
  const what = () => `the partitions are shared out, which is so far ${JSON.stringify(parts)}`;
  return until(what, async () => {
    parts = await Promise.all(members.map((member) => member.partitions()));
    const isFair = parts.every(({ length }) => length === partitions.length / members.length);
    return isFair && new Set(parts.flat()).size === partitions.length;
  });
}

async function readBy(members: readonly Member[]): Promise<readonly string[]> {
  return (await Promise.all(members.map((member) => member.values()))).flat();
}

function haveRead(members: readonly Member[], values: readonly string[]): Promise<void> {
  return until(
    () => "everything is read",
    async () => {
      const found = new Set(await readBy(members));
      return values.every((value) => found.has(value));
    },
  );
}

/** The leader of the partition that Java's hash of the group's name chooses. */
async function coordinatorOf({ admin, topic }: Surroundings): Promise<number> {
  const [described] = await admin.describeTopics(["__consumer_offsets"]);
  const all = described?.partitions ?? [];
  const hash = Buffer.from(groupOf(topic)).reduce((sum, letter) => {
    return (Math.imul(sum, 31) + letter) | 0;
  }, 0);
  return all.find(({ partition }) => partition === Math.abs(hash) % all.length)?.leader ?? -1;
}
