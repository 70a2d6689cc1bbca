import { mkdtempDisposable, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable } from "node:stream";
import { string, TimeoutError } from "@sordini/client";
import { topology } from "@sordini/streams";
import { afterAll, describe, expect, test } from "vitest";
import { ProfileStore } from "../../src/connection/profiles.ts";
import {
  commandsOf,
  compacted,
  type Interceptor,
  paste,
  startSide,
  type TestSide,
  until,
} from "./support.ts";

const [source, target] = await Promise.all([startSide(), startSide()]);
const { start, mirror, copy, isCopied } = commandsOf(source, target);
afterAll(() => Promise.all([source, target].map((side) => side[Symbol.asyncDispose]())));

/** Moves a topic with the record "a", and adds "b" and "c" on Sordini. */
async function moveIn(topic: string, config = {}): Promise<void> {
  await source.create(topic, ["a"], config);
  await copy(topic);
  await mirror(`promote ${topic} --force --yes`);
  await target.send(topic, ["b", "c"]);
}

/** Returns a terminal on which the user types `line`, but only after `meanwhile` has happened. */
function typing(line: string, meanwhile: () => unknown = () => {}) {
  async function* keys() {
    await meanwhile();
    yield `${line}\n`;
  }
  return { stdin: Object.assign(Readable.from(keys()), { isTTY: true }) };
}

describe.concurrent("sordini mirror promote", () => {
  test("waits for a mirror, and for an open transaction", async () => {
    await source.create("open", ["a"]);
    expect(await mirror("promote open --yes", 1)).toMatch("It has no mirror");
    await copy("open");
    await using producer = source.client.producer({ transactionalId: "open" });
    const transaction = await producer.transaction();
    await transaction.send("open", { value: "b" });
    expect(await mirror("promote open --yes", 1)).toMatch("open-0 has an open transaction");
    expect(await mirror("status open --max-lag 200ms", 3)).toMatch("open blocked 1 1");
    await transaction.commit();
    const early = target.send("open", ["early"]);
    await mirror("promote open");
    await early;
    expect(await target.values("open")).toEqual(["a", "b", "early"]);
    expect(await mirror("promote open")).toMatch("already promoted");
  });

  test.for([
    ["commit", 2],
    ["abort", 1],
  ] as const)(
    "waits while a stopped group's commit is in an open transaction: %s",
    async ([end, offset]) => {
      const topic = `pending-${end}`;
      await source.create(topic, ["a", "b"]);
      await source.commit(topic, topic, 1);
      await copy(topic);
      await using producer = source.client.producer({ transactionalId: topic });
      const transaction = await producer.transaction();
      await transaction.sendOffsets(topic, [{ topic, partition: 0, offset: 2 }]);
      let unstableCount = 0;
      const intercept: Interceptor = async (apiName, send) => {
        const response = await send();
        // The code is that of UNSTABLE_OFFSET_COMMIT.
        if (apiName === "OffsetFetch" && /"errorCode":88/.test(JSON.stringify(response)))
          unstableCount += 1;
        return response;
      };
      const promoting = start(`promote ${topic}`, { intercept });
      await until(() => expect(unstableCount).toBeGreaterThan(1));
      expect(promoting.output()).not.toMatch("Promoted");
      await transaction[end]();
      expect(await promoting.exit).toBe(0);
      expect(await target.committed(topic)).toBe(offset);
    },
  );

  test("refuses a second move until the returned topic has been deleted", async () => {
    await moveIn("twice");
    await target.transact("twice", ["d"], "commit");
    await mirror("back twice --yes");
    await source.commit("twice", "twice", 2);
    expect(await mirror("promote twice", 1)).toMatch("may repeat twice-0 from 0 to 2");
    await source.send("twice", ["e"]);
    const advice = /has every record that was written on Sordini.*delete the topic/;
    expect(await mirror("verify twice", 3)).toMatch(advice);
    expect(await mirror("promote twice --yes", 1)).toMatch(advice);
    await using running = start("run twice");
    await running.prints(advice);
    await target.send("twice", ["only here"]);
    expect(await mirror("status twice", 3)).not.toMatch("To move again");
    await target.admin.deleteRecords([{ topic: "twice", partition: 0, beforeOffset: 3 }]);
    expect(await mirror("status twice", 3)).toMatch("Continue only if `back` has exited with 0");
    await target.admin.deleteTopics(["twice"]);
    await isCopied("twice");
    await mirror("promote twice");
    expect(await mirror("status --group twice")).toMatch("twice ready");
  });

  test("warns of a trial under a production group's name, and checks again", async () => {
    await source.create("tried", ["a", "b", "c"]);
    await source.commit("tried", "tried", 1);
    await copy("tried");
    await target.commit("tried", "tried", 3);
    expect(await mirror("status tried")).toMatch("tried ahead");
    const writing = typing("yes", () => source.send("tried", ["d"]));
    expect(await mirror("promote tried", 1, writing)).toMatch(/is ahead.*still being written/s);
    expect(await target.committed("tried")).toBe(3);

    await using _member = await source.join("tried", "tried");
    await using _running = start("run tried");
    for (const offset of [1, 2]) {
      await source.commit("tried-probe", "tried", offset);
      await until(async () => expect(await target.committed("tried-probe")).toBe(offset));
    }
    expect(await target.committed("tried")).toBe(3);
    expect(await mirror("status --group tried", 3)).toMatch("skip tried-0 from 1 to 3");
    await target.admin.deleteGroupOffsets("tried", [{ topic: "tried", partition: 0 }]);
    await until(async () => expect(await target.committed("tried")).toBe(1));
    expect(await mirror("promote tried", 1, typing("no"))).toMatch("has members on the source");
    await using _second = await target.join("tried", "tried");
    expect(await mirror("status tried", 3)).toMatch("members on both clusters");
  });

  test("brings a queue's start offset, and warns of its delayed jobs", async () => {
    await source.create("jobs", ["done", "next"]);
    await source.admin.resetQueue("jobs", { to: 1, topics: ["jobs"] });
    await source.client.queue("jobs").add({ value: "later" }, { delayMs: 3_600_000 });
    await copy("jobs");
    {
      const early = target.client.queue("jobs", { group: "jobs" });
      const working = early.run(() => {});
      await until(async () =>
        expect((await target.admin.describeQueue("jobs")).workers).toHaveLength(1),
      );
      expect(await mirror("promote jobs --yes", 1)).toMatch('Cannot copy group "jobs"');
      await Promise.all([early.close(), working]);
    }
    expect(await mirror("promote jobs --yes")).toMatch("jobs has 1 delayed job or schedule");
    expect((await target.admin.describeQueue("jobs")).partitions).toMatchObject([
      { startOffset: 1 },
    ]);
  });

  test("--force needs no source, and says what may be lost", async () => {
    await source.create("forced", ["a"]);
    await copy("forced");
    await source.send("forced", ["lost"]);
    const gone = { from: "127.0.0.1:1" };
    expect(await mirror("promote forced --force", 1, gone)).toMatch(/are lost.*add --yes/s);
    await mirror("promote forced --force --yes", 0, gone);
    expect(await mirror("status forced", 3)).toMatch("forced-0 (1 offset from 1)");
  });

  test("a Streams app continues its count", async () => {
    const clicks = { name: "clicks", key: string, value: string };
    const counter = topology("counter", ({ stream }) => ({ all: stream(clicks).count("all") }));
    const countTo = async (side: TestSide, count: number) => {
      await using directory = await mkdtempDisposable(join(tmpdir(), "sordini-mirror-"));
      await side.send("clicks", ["a", "a"]);
      await using app = await counter.start(side.client, { stateDir: directory.path });
      await until(async () => expect(await app.tables.all.get("a")).toBe(count));
    };
    await source.create("clicks");
    await countTo(source, 2);
    {
      await using running = start("run counter-.*");
      await running.prints("counter-metadata: Its Streams app also needs clicks");
    }
    await copy("clicks|counter-.*");
    await mirror("verify clicks|counter-.*");
    await mirror("promote clicks|counter-.*");
    await countTo(target, 4);
  });

  test("a schema id keeps its one meaning", async () => {
    const register = (side: TestSide, type: string) =>
      side.client.schemaRegistry().register(type, { schema: `"${type}"` });
    await register(source, "long");
    await source.create("typed");
    await using used = await startSide();
    await register(used, "string");
    const other = commandsOf(source, used);
    expect(await other.mirror("run typed|_schemas", 1)).toMatch("could get two meanings");
    expect(await used.admin.listTopics()).not.toContainEqual(
      expect.objectContaining({ name: "typed" }),
    );
    await using running = other.start("run typed");
    await running.prints("The source has _schemas, which --topics leaves out");
    await copy("_schemas");
    await mirror("promote _schemas");
    expect(await register(target, "string")).toMatchObject({ id: 2 });
    await moveIn("with-ids");
    expect(await mirror("back with-ids --dry-run")).toMatch(
      "Warning: --topics leaves out _schemas",
    );
    for (const subject of ["long", "string"]) {
      await target.client.schemaRegistry().deleteSubject(subject);
    }
    await target.admin.deleteTopics(["_schemas"]);
    await register(source, "int");
    await copy("_schemas");
    await mirror("promote _schemas");
    expect(await register(target, "int")).toMatchObject({ id: 2 });
  });
});

describe.concurrent("sordini mirror back", () => {
  test("resumes after lost responses, and returns an added partition", async () => {
    await moveIn("resumed", { "max.message.bytes": "2000" });
    await target.admin.createPartitions([{ name: "resumed", count: 2 }]);
    expect(await mirror("back resumed --yes", 1)).toMatch(
      "Add partitions to the one that has fewer",
    );
    await source.admin.createPartitions([{ name: "resumed", count: 2 }]);
    const intercept: Interceptor = async (apiName, send) => {
      const response = await send();
      if (apiName === "Produce") throw new TimeoutError("The response was lost");
      return response;
    };
    for (const round of ["first", "second"]) {
      for (let index = 0; index < 40; index++)
        await target.send("resumed", [`${round} ${index}`], index % 2);
      await mirror("back resumed --yes", 0, { intercept });
      await isCopied("resumed");
    }
  });

  test("moves only idle groups, and never rewinds one that has returned", async () => {
    await moveIn("groups");
    await target.commit("groups", "groups", 2);
    const member = await target.join("groups", "groups");
    expect(await mirror("back groups --yes", 3)).toMatch('again: group "groups" on Sordini');
    expect(await source.committed("groups")).toBeUndefined();
    await member.close();
    await mirror("back groups --dry-run");
    expect(await mirror("back groups", 0, typing("yes"))).toMatch("Moved 1 group");
    await source.commit("groups", "groups", 3);
    expect(await mirror("back groups --yes")).toMatch('Warning: Group "groups" is further');
    expect(await source.committed("groups")).toBe(3);
  });

  test("writes nothing while a group that is further on Sordini runs on the source", async () => {
    await moveIn("eager");
    await target.commit("eager", "eager", 3);
    const members: AsyncDisposable[] = [];
    const joining = typing("yes", async () => members.push(await source.join("eager", "eager")));
    expect(await mirror("back eager", 1, joining)).toMatch("eager. Stop those members");
    await mirror("back eager --dry-run", 1);
    expect(await source.values("eager")).toEqual(["a"]);
    await members[0]?.[Symbol.asyncDispose]();
    await mirror("back eager --yes");
    expect(await source.committed("eager")).toBe(3);
  });

  test("continues in an emptied partition only if its records have expired there", async () => {
    await moveIn("quiet");
    await mirror("back quiet --yes");
    await source.admin.deleteRecords([{ topic: "quiet", partition: 0, beforeOffset: 3 }]);
    await target.producer.send("quiet", { value: "d", timestampMs: Date.now() + 600_000 });
    expect(await mirror("back quiet --yes", 1)).toMatch(/was emptied.*jsonl --keep-partition/s);
    await source.set("quiet", "retention.ms", "1000");
    expect(await mirror("back quiet --yes")).toMatch("quiet: This leaves out 2 records");
    expect(await source.values("quiet")).toEqual(["d"]);
  });

  test("saves a group's progress before an outdated topic is deleted", async () => {
    await moveIn("saved");
    await target.transact("saved", ["d"], "commit");
    await mirror("back saved --yes");
    await target.commit("saved", "saved", 5);
    await source.send("saved", ["late"]);
    expect(await mirror("status saved", 3)).not.toMatch("delete the topic");
    expect(await mirror("back saved --yes")).toMatch("Another producer has written");
    expect(await source.committed("saved")).toBe(4);
    expect(await mirror("status saved", 3)).toMatch("delete the topic");
    await using producer = source.client.producer({ transactionalId: "saved" });
    const transaction = await producer.transaction();
    await transaction.send("saved", { value: "open" });
    await mirror("back saved --yes");
    await transaction.abort();
  });

  test("is unfinished while a group is further in a promoted topic that is left out", async () => {
    await Promise.all([moveIn("left-a"), moveIn("left-b")]);
    for (const topic of ["left-a", "left-b"]) await target.commit("left", topic, 3);
    expect(await mirror("back left-a --yes", 3)).toMatch('"left" has not returned in left-b');
    await mirror("back left-b --yes");
  });

  test.for(["stay", "leave"])("has a way out after writes on both clusters: %s", async (name) => {
    await Promise.all([moveIn(name), moveIn(`${name}-too`)]);
    for (const topic of [name, `${name}-too`]) {
      for (const side of [source, target]) await side.commit(name, topic, 1);
    }
    await source.send(name, ["late"]);
    const advice = await mirror(`status --group ${name}`, 3);
    if (name === "stay") {
      await target.send(name, ["late"]);
      await paste(advice, "config", target);
      await paste(await mirror("status --group stay", 3), "group delete-offsets", target);
    } else {
      await source.send(name, ["b", "c"]);
      await target.admin.deleteTopics([name]);
      await copy(name);
    }
    await mirror(`status --group ${name}`);
    expect((await target.values(name)).join()).toMatch(/^a,(b,c,late|late,b,c)$/);
  });

  test("returns a group's offsets in mirrors too, and warns if it may not have moved", async () => {
    await source.create("half-mirror", ["a", "b"]);
    await Promise.all([moveIn("half"), copy("half-mirror")]);
    for (const topic of ["half", "half-mirror"]) await target.commit("half", topic, 1);
    await target.commit("half-trial", "half-mirror", 2);
    expect(await mirror("back half --yes")).toMatch('Warning: Group "half" has read nothing');
    expect(await source.admin.listGroupOffsets("half")).toMatchObject([
      { offset: 1 },
      { offset: 1 },
    ]);
    expect(await source.committed("half-trial")).toBeUndefined();
  });

  test("moves no group of a mirror, since it may be a trial under the same name", async () => {
    await source.create("early", ["a", "b"]);
    await copy("early");
    await target.commit("early", "early", 2);
    expect(await mirror("back early --yes", 1)).toMatch("has not been promoted");
    expect(await source.committed("early")).toBeUndefined();
  });

  test("writes to no topic if a forgotten producer has written to one", async () => {
    await Promise.all([moveIn("mixed-a"), moveIn("mixed-b")]);
    await source.send("mixed-b", ["forgotten"]);
    expect(await mirror("status mixed-.*", 3)).toMatch("mixed-b-0 (1 offset from 1)");
    expect(await mirror("back mixed-.* --yes", 1)).toMatch(/offset 1 there.*Nothing was written/s);
    await mirror(
      "back mixed-a",
      1,
      typing("yes", () => source.transact("mixed-a", ["x"], "abort")),
    );
    expect(await source.values("mixed-a")).toEqual(["a"]);
  });

  test("names where a copy by hand starts, in every partition and direction", async () => {
    await moveIn("by-hand");
    for (const side of [source, target])
      await side.admin.createPartitions([{ name: "by-hand", count: 2 }]);
    await target.send("by-hand", ["returned"], 1);
    await mirror("back by-hand --yes");
    await source.send("by-hand", ["forgotten"]);
    for (const partition of [0, 1]) await target.send("by-hand", ["missing"], partition);
    const advice = await mirror("status by-hand", 3);
    expect(advice).toMatch(/by-hand-0 \(1 offset from 3\).*run `sordini mirror back`/);
    expect(await mirror("back by-hand --yes", 1)).toMatch("3 in by-hand-0, 1 in by-hand-1");
  });

  test("a copy by hand starts before the records that compaction has left", async () => {
    await Promise.all([moveIn("thin-here", compacted), moveIn("thin-there", compacted)]);
    await until(async () => {
      await Promise.all([target.send("thin-here", ["d"]), source.send("thin-there", ["d"])]);
      expect((await target.read("thin-here"))[3]?.offset).toBeGreaterThan(3);
      expect((await source.read("thin-there"))[1]?.offset).toBeGreaterThan(2);
    });
    expect(await mirror("back thin-.* --yes", 1)).toMatch(/ 1 in thin-here-0.* 1 in thin-there-0/s);
  });

  test("warns that an outdated topic's offsets mean other records on Sordini", async () => {
    await moveIn("forked");
    await source.send("forked", ["forgotten"]);
    await source.commit("forked", "forked", 2);
    expect(await mirror("status --group forked", 3)).toMatch(
      /forked outdated.*in an outdated topic, that skips records/s,
    );
  });

  test("stops at an unexpected offset, and says what it has written", async () => {
    await moveIn("raced");
    const intercept: Interceptor = async (apiName, send) => {
      if (apiName === "Produce") await source.send("raced", ["other"]);
      return send();
    };
    const output = await mirror("back raced --yes", 1, { intercept });
    expect(output).toMatch("offsets 1 to 2 were written at 2 instead of 1");
    expect(output).toMatch(/1 in raced-0.*compare/);
    await mirror("back raced --yes", 1);
    await mirror("status raced", 3);
    expect(await source.values("raced")).toEqual(["a", "other", "b", "c"]);
  });

  test("refuses once retention or compaction has changed the count", async () => {
    await Promise.all([moveIn("short-start"), moveIn("short-keys", compacted)]);
    await target.send("short-start", ["d"]);
    await target.admin.deleteRecords([{ topic: "short-start", partition: 0, beforeOffset: 2 }]);
    await until(async () => {
      await target.send("short-keys", ["b"]);
      expect((await target.read("short-keys"))[1]?.value).toBe("c");
    });
    for (const topic of ["short-start", "short-keys"]) {
      expect(await mirror(`back ${topic} --yes`, 1)).toMatch("retention or compaction");
      expect(await source.values(topic)).toEqual(["a"]);
    }
  });

  test("resumes after the source has compacted what it has returned", async () => {
    await moveIn("states", compacted);
    await target.set("states", "max.compaction.lag.ms", "86400000");
    await target.set("states", "min.compaction.lag.ms", "86400000");
    await until(async () => {
      await target.send("states", ["b"]);
      await mirror("back states --yes");
      expect((await source.read("states"))[1]?.value).toBe("c");
    });
    await target.send("states", ["d"]);
    await mirror("back states --yes");
    expect((await source.read("states")).at(-1)).toEqual((await target.read("states")).at(-1));
  });

  test("refuses a topic that it did not take from this source", async () => {
    await moveIn("other-id");
    await source.admin.deleteTopics(["other-id"]);
    await source.create("other-id", ["a"]);
    for (const side of [source, target]) await side.create("other-mark");
    await target.create("other-new");
    expect(await mirror("back other-.* --yes", 1)).toMatch(
      /other-id: .*created it again.*other-mark: .*not mirrored.*other-new: The source lacks it/s,
    );
  });
});

test("read permissions suffice on the source, whose login is its own", async () => {
  await using secured = await startSide({ secure: true });
  await using home = await mkdtempDisposable(join(tmpdir(), "sordini-mirror-"));
  const { security, bootstrap } = secured.cluster;
  const { password, principal } = await security.createUser("mirror");
  const environment = { HOME: home.path, SORDINI_SASL_PASSWORD: password ?? "" };
  const [commands, options] = [commandsOf(secured, target), { from: "old", environment }];
  const profile = { bootstrap, tlsCa: security.caFile, saslUser: "mirror" };
  new ProfileStore({ environment }).write("old", profile);
  expect(await commands.mirror("run secret", 1, options)).toMatch("has no password or token");
  const saslPasswordFile = join(home.path, "password");
  await writeFile(saslPasswordFile, password ?? "");
  new ProfileStore({ environment }).write("old", { ...profile, saslPasswordFile });
  const allow = (
    resourceType: "topic" | "group",
    operation: "read" | "describe" | "describeConfigs",
  ) => secured.admin.createAcls([{ principal, resourceType, resourceName: "secret", operation }]);
  await secured.create("secret", ["a"]);
  await secured.commit("secret", "secret", 1);
  await Promise.all([allow("topic", "read"), allow("group", "describe")]);
  expect(await commands.mirror("run secret", 1, options)).toMatch(
    /On the source .*DescribeConfigs/,
  );

  await commands.mirror("verify secret", 1, options);

  await allow("topic", "describeConfigs");
  // The source hides its schemas, and Sordini has others.
  await target.admin.createTopics([{ name: "_schemas" }], { ifNotExists: true });
  expect(await commands.mirror("run secret|_schemas", 1, options)).toMatch("two meanings");
  await using running = commands.start("run secret", options);
  await running.prints(/copying.*anyone can read the copies/s);
  expect(await commands.mirror("promote secret", 1, options)).toMatch(/ACLs can hide.*--yes/s);
  await commands.mirror("promote secret --yes", 0, options);
  expect(await target.committed("secret")).toBe(1);
  await target.send("secret", ["b"]);
  expect(await commands.mirror("back secret --yes", 1, options)).toMatch(/On the source .*Write/);
});
