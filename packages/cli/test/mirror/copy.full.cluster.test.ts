import { randomBytes } from "node:crypto";
import { systemCrc32c as crc32c } from "@sordini/compression/crc";
import { restorePendingKey, restoreSourceKey, streamsEntryFormat } from "@sordini/model";
import { fillersOf } from "@sordini/object-storage/restore";
import { BatchBuilder, magicAtByte, maxTimestampAtByte, stampBatch } from "@sordini/records";
import { afterAll, describe, expect, test } from "vitest";
import {
  commandsOf,
  paste,
  compacted,
  type Interceptor,
  startSide,
  type TestSide,
  until,
} from "./support.ts";

const [source, target] = await Promise.all([startSide(), startSide()]);
const { start, mirror, copy, isCopied } = commandsOf(source, target);
afterAll(() => Promise.all([source, target].map((side) => side[Symbol.asyncDispose]())));

async function boundsOf({ admin }: TestSide, topic: string) {
  const lists = (["earliest", "latest"] as const).map((at) => admin.listOffsets([topic], at));
  return (await Promise.all(lists)).map(([first]) => first?.offset);
}

function deleteBefore(topic: string, beforeOffset: number | "latest") {
  return source.admin.deleteRecords([{ topic, partition: 0, beforeOffset }]);
}

async function appendTo({ admin, calls }: TestSide, topic: string, batches: Uint8Array) {
  const topicId = (await admin.describeTopics([topic]))[0]?.topicId ?? "";
  const ends = await calls.append([{ topic, topicId, partition: 0, logStart: 0, batches }]);
  expect(ends).toEqual([expect.any(Number)]);
}

/** Creates a mirror whose second record the source lacks, as it would after an unclean election. */
async function copyBeforeTruncation(topic: string): Promise<void> {
  await source.create(topic, ["a"]);
  await copy(topic);
  const builder = new BatchBuilder({ bytesMax: 1000 });
  builder.append({ key: "truncated", value: "truncated" }, Date.now());
  const batch = builder.build({ crc32c });
  stampBatch(batch, 0, { baseOffset: 1, leaderEpoch: 0 });
  await appendTo(target, topic, batch);
}

describe.concurrent("sordini mirror run", () => {
  test("follows new topics, partitions and settings, and copies large records", async () => {
    await source.create("grow-a", ["a"], { "message.timestamp.type": "LogAppendTime" });
    await using running = start("run grow-.*");
    await isCopied("grow-a");
    await source.create("grow-b", ["b"]);
    await source.admin.createPartitions([{ name: "grow-a", count: 2 }]);
    await source.set("grow-a", "max.message.bytes", "9000000");
    await source.producer.send("grow-a", {
      partition: 1,
      value: randomBytes(2_500_000).toString("hex"),
    });
    await Promise.all(["grow-a", "grow-b"].map(isCopied));
    await until(async () => {
      const settings = await target.calls.describeSettings(["grow-a"], ["max.message.bytes"]);
      expect(settings.get("grow-a")).toMatchObject({ "max.message.bytes": { value: "9000000" } });
    });
    await running.prints(/ read, .*\/s, lag \d+/);
    expect(await mirror("verify grow-.*")).toMatch("grow-a same 2 0");
  });

  test("follows a log start inside a batch, and that of an idle, empty log", async () => {
    await source.create("starts", ["a", "b", "c"]);
    await deleteBefore("starts", 1);
    await using running = start("run starts");
    await isCopied("starts");
    await deleteBefore("starts", "latest");
    await until(async () => expect(await boundsOf(target, "starts")).toEqual([3, 3]));
    expect(running.output()).not.toMatch("deleted");
  });

  test("copies a log that starts beyond 2^32", async () => {
    await source.create("far", [], {
      [restorePendingKey]: "true",
      [restoreSourceKey]: "mirror:x/y",
    });
    const end = 2 ** 32 + 5;
    for (const each of fillersOf({ from: 0, to: end }, crc32c)) await appendTo(source, "far", each);
    await commandsOf(target, source).mirror("promote far --force --yes");
    await deleteBefore("far", "latest");
    await using _ = start("run far");
    await until(async () => expect(await boundsOf(target, "far")).toEqual([end, end]));
    await source.send("far", ["a"]);
    await isCopied("far");
  });

  test("reports what retention has deleted before it was copied, and continues", async () => {
    await source.create("overtaken", ["a"]);
    await copy("overtaken");
    await source.send("overtaken", ["b", "c", "d"]);
    await deleteBefore("overtaken", 3);
    await using running = start("run overtaken");
    await running.prints("overtaken-0: The source deleted offsets 1 to 2 before they were copied");
    await isCopied("overtaken");
  });

  test("applies --since only to a new mirror that is not compacted", async () => {
    const topics = ["since-new", "since-old", "since-keys"];
    await source.create("since-old");
    await copy("since-old");
    await source.create("since-new");
    await source.create("since-keys", [], { "cleanup.policy": "compact" });
    const old = { key: "old", value: "old", timestampMs: Date.now() - 7_200_000 };
    for (const topic of topics)
      await source.producer.sendMany(topic, [old, { key: "k", value: "new" }]);
    await copy("since-.* --since 1h");
    const expected = [["new"], ["old", "new"], ["old", "new"]];
    await until(async () => expect(await Promise.all(topics.map(target.values))).toEqual(expected));
    await mirror("verify since-.*");
    expect(await mirror("promote since-.*", 1)).toMatch(/since-new starts later.*add --yes/s);
  });

  test("the checks notice records that were deleted only from the mirror", async () => {
    await source.create("trimmed", ["a", "b"]);
    await source.commit("nightly", "trimmed", 0);
    await copy("trimmed");
    await target.admin.deleteRecords([{ topic: "trimmed", partition: 0, beforeOffset: 1 }]);
    expect(await mirror("promote trimmed", 1)).toMatch(/nightly too-old.*trimmed starts later/s);
    expect(await mirror("status trimmed")).toMatch("nightly too-old");
    expect(await mirror("verify trimmed", 3)).toMatch(
      "before offset 1 were deleted only on Sordini",
    );
  });

  test("reads no faster than --rate", async () => {
    await source.create("limited");
    for (let index = 0; index < 30; index++)
      await source.producer.send("limited", { value: randomBytes(10_000) });
    const startMs = performance.now();
    await copy("limited --rate 100kB");
    expect(performance.now() - startMs).toBeGreaterThan(2_000);
  });

  test("stops only the topics that no longer fit their source", async () => {
    await Promise.all(["odd-shorter", "odd-overlap"].map(copyBeforeTruncation));
    for (const name of ["odd-again", "odd-gone", "odd-fine"]) await source.create(name, ["a"]);
    await copy("odd-(again|gone|fine)");
    await source.admin.deleteTopics(["odd-again", "odd-gone"]);
    await source.create("odd-again", ["other", "records"]);
    await source.send("odd-overlap", ["b", "c"]);
    for (const side of [source, target]) await side.create("odd-taken", ["a"]);
    await source.create("odd-wider");
    await copy("odd-wider");
    await target.admin.createPartitions([{ name: "odd-wider", count: 2 }]);

    await using running = start("run odd-.*");
    await running.prints("odd-shorter-0 does not continue the copy at offset 2");
    await running.prints("odd-overlap-0 does not continue the copy at offset 2");
    await running.prints("odd-again: The source has deleted it and created it again");
    await running.prints("odd-gone: The source has deleted it");
    await running.prints("odd-taken: It exists on Sordini, but was not mirrored");
    await running.prints("odd-wider: It has more partitions");
    await source.send("odd-fine", ["b"]);
    await isCopied("odd-fine");
    for (const name of ["odd-again", "odd-gone"]) expect(await target.values(name)).toEqual(["a"]);
    expect(await mirror("status odd-.* --max-lag 1s", 3)).toMatch(/fine current.*shorter stopped/s);
    await mirror("promote odd-shorter --yes", 1);

    await target.admin.deleteTopics(["odd-overlap"]);
    await isCopied("odd-overlap");
  });

  test.for([
    ["format", magicAtByte, "message format v1"],
    ["timestamp", maxTimestampAtByte, "cannot be parsed"],
    ["crc", 70, "has a wrong CRC"],
  ] as const)("copies nothing with a bad %s", async ([topic, position, message]) => {
    await source.create(topic, ["a long enough value"]);
    const intercept: Interceptor = async (apiName, send) => {
      const response = await send();
      if (apiName !== "Fetch") return response;
      const { responses } = response as { responses: { partitions: { records: Uint8Array }[] }[] };
      responses[0]?.partitions[0]?.records.set([1], position);
      return response;
    };
    await using running = start(`run ${topic}`, { intercept });
    await running.prints(message);
    expect(await boundsOf(target, topic)).toEqual([0, 0]);
  });

  test("parses no large record of a topic that is named like an app's", async () => {
    await source.create("unmirrored");
    const [other] = await source.admin.describeTopics(["unmirrored"]);
    const entryOf = (app: string, text: string) => ({
      value: JSON.stringify({ format: streamsEntryFormat, kind: "header", app, text }),
    });
    // A mirror that parsed one of these would wait for the topic whose id it has.
    const large = `${other?.topicId}${" ".repeat(2_000_000)}`;
    const texts = { first: [large, `${other?.topicId}`], later: ["", large] };
    for (const [app, all] of Object.entries(texts)) {
      await source.create(`${app}-metadata`, [], { "max.message.bytes": "9000000" });
      for (const text of all) await source.producer.send(`${app}-metadata`, entryOf(app, text));
    }
    await using running = start("run .*-metadata");
    await running.prints("is copied unchanged");
    await Promise.all(["first-metadata", "later-metadata"].map(isCopied));
  });

  test("names what is wrong with its arguments", async () => {
    await source.create("own");
    expect(await mirror("run (", 2)).toMatch("Expected one regular expression");
    expect(await mirror("run own --rate fast", 2)).toMatch("Expected bytes per second");
    expect(await mirror("status own|tpyo", 3)).toMatch('The source has no topic "tpyo"');
    expect(await mirror("run ow", 1)).toMatch("must match a whole name");
    expect(await mirror("run own", 1, { from: "prod" })).toMatch("neither HOST:PORT nor a profile");
    expect(await commandsOf(source, source).mirror("run own", 1)).toMatch("the same cluster");
  });
});

describe.concurrent("sordini mirror status and verify", () => {
  test("status reports a mirror that does not run, whatever the timestamps are", async () => {
    await source.create("late", ["a"]);
    await copy("late");
    await source.send("late", ["b", "c"]);
    await source.commit("late-group", "late", 1);
    const status = start("status late --max-lag 200ms -o json");
    expect(await status.exit).toBe(3);
    expect(status.json()).toMatchObject({
      ok: false,
      topics: [{ name: "late", state: "behind", lag: 2 }],
      groups: [{ name: "late-group", state: "behind", problem: expect.any(String) }],
    });
    await copy("late");
    expect(await mirror("status late")).toMatch("late-group ready");
  });

  test("status --group needs all of the group's topics, and only those", async () => {
    for (const topic of ["both-a", "both-b", "both-old"]) {
      await source.create(topic, ["a", "b"]);
      await source.commit("both", topic, 1);
    }
    await copy("both-a");
    expect(await mirror("status both-a")).toMatch("both partial");
    expect(await mirror("status --group both", 3)).toMatch("in both-b, both-old, and may");
    await copy("both-b");
    expect(await mirror("promote both-a")).toMatch(/Warning: Group "both".* in both-old, and/);
    const member = await target.join("both", "both-a");
    await paste(await mirror("status --group both", 3), "group delete-offsets", target);
    await member.close();
    expect(await mirror("status --group both")).toMatch("both ready");
    expect(await mirror("status --group btoh", 1)).toMatch('no offsets of group "btoh"');
    await mirror("status both-a --group both", 2);
  });

  test("status waits for a partition that was just added, and verify counts it", async () => {
    await source.create("grown", ["a"]);
    await copy("grown");
    await source.admin.createPartitions([{ name: "grown", count: 2 }]);
    await until(() => source.send("grown", ["b"], 1));
    const waiting = start("status grown --max-lag 60s");
    expect(await mirror("verify grown")).toMatch("grown same 1 1");
    await copy("grown");
    expect(await waiting.exit).toBe(0);
  });

  test("compaction does not explain a record that the source has aborted", async () => {
    await copyBeforeTruncation("aborted-key");
    await source.set("aborted-key", "cleanup.policy", "compact");
    await source.transact("aborted-key", ["x"], "abort");
    expect(await mirror("promote aborted-key --yes", 1)).toMatch("does not continue the copy");
  });

  test("compaction does not explain a last value that the copy lacks", async () => {
    await source.create("last-key", ["a"], { "cleanup.policy": "compact" });
    await copy("last-key");
    for (const each of fillersOf({ from: 1, to: 2 }, crc32c))
      await appendTo(target, "last-key", each);
    await source.send("last-key", ["b"]);
    expect(await mirror("status last-key", 3)).toMatch("does not continue the copy");
  });

  test("status accepts a source on which a short transaction is always open", async () => {
    await source.create("busy", ["a"]);
    await using _ = start("run busy");
    await isCopied("busy");
    const stop = new AbortController();
    const writers = ["busy-1", "busy-2"].map(async (transactionalId) => {
      await using producer = source.client.producer({ transactionalId });
      while (!stop.signal.aborted) {
        const transaction = await producer.transaction();
        for (let index = 0; index < 5; index++) await transaction.send("busy", { value: "b" });
        await transaction.commit();
      }
    });
    await until(async () => expect(await target.values("busy")).toContain("b"));
    await Promise.all([mirror("status busy").finally(() => stop.abort()), ...writers]);
  });

  test("a selected topic that is skipped is named", async () => {
    for (const topic of ["named", "__named"]) await source.create(topic);
    await target.create("named-here");
    await copy("named");
    for (const verb of ["status", "verify", "promote"]) {
      expect(await mirror(`${verb} .*named.*`)).toMatch("skipped: named-here, __named.");
    }
    expect(await mirror("promote named.* --force")).toMatch("named-here is not a mirror");
  });

  test("a record is compared even if the copy ends with empty offsets", async () => {
    await copyBeforeTruncation("gaps");
    for (const each of fillersOf({ from: 2, to: 6 }, crc32c)) await appendTo(target, "gaps", each);
    await source.send("gaps", ["b"]);
    await source.transact("gaps", ["x", "y", "z"], "abort");
    await source.send("gaps", ["c"]);
    expect(await mirror("promote gaps --yes", 1)).toMatch("does not continue the copy at offset 6");
  });

  test("every command finds a truncated log that has regrown to a batch boundary", async () => {
    await copyBeforeTruncation("regrown");
    await source.send("regrown", ["b"]);
    expect(await mirror("verify regrown", 3)).toMatch("the records at offset 1 differ");
    expect(await mirror("status regrown", 3)).toMatch("does not continue the copy");
    expect(await mirror("promote regrown --yes", 1)).toMatch("does not continue the copy");
    await source.send("regrown", ["c"]);
    await using running = start("run regrown");
    await running.prints("does not continue the copy");
    expect(await target.values("regrown")).toEqual(["a", "truncated"]);
  });

  test("verify accepts compaction, but finds a key whose tombstone was missed", async () => {
    await source.create("keys", ["changed", "deleted"], compacted);
    await copy("keys");
    const compactAway = async (key: string, value: string | null) => {
      await source.producer.send("keys", { key, value });
      await until(async () => {
        await source.send("keys", ["tick"]);
        const left = (await source.read("keys")).filter((each) => each.key === key);
        expect(left.map((each) => each.value)).toEqual(value === null ? [] : [value]);
      });
    };
    await compactAway("changed", "again");
    await mirror("verify keys");
    await compactAway("deleted", null);
    await copy("keys");
    expect(await mirror("verify keys", 3)).toMatch(/only Sordini .* key at offset 1.*a fresh one/);
  });
});

test("while Sordini takes no records, the mirror fetches none, but follows the start", async () => {
  await using three = await startSide({ brokers: 3, settings: { "min.insync.replicas": "3" } });
  const commands = commandsOf(source, three);
  let fetchCount = 0;
  const intercept: Interceptor = (apiName, send) => {
    if (apiName === "Fetch") fetchCount += 1;
    return send();
  };
  await source.create("outage", ["a", "b"]);
  await using running = commands.start("run outage", { intercept });
  await commands.isCopied("outage");
  await three.cluster.node(3).stop();
  await source.send("outage", ["c"]);
  await running.prints("outage: On Sordini");
  fetchCount = 0;
  await deleteBefore("outage", 1);
  await until(async () => expect(await boundsOf(three, "outage")).toEqual([1, 2]));
  expect(fetchCount).toBe(0);
  await three.cluster.node(3).start();
  await commands.isCopied("outage");
});

test("copies a batch that is larger than a connection's window", async () => {
  await source.create("huge", [], { "max.message.bytes": "30000000" });
  await source.producer.send("huge", { value: randomBytes(20_000_000) });
  await copy("huge");
  expect(await mirror("verify huge")).toMatch("huge same 1 0");
});

test("a frozen broker of the source delays only its own partitions", async () => {
  await using three = await startSide({ brokers: 3 });
  const commands = commandsOf(three, target);
  for (const id of [1, 2]) {
    const assignments = [{ partition: 0, replicas: [id] }];
    await three.admin.createTopics([{ name: `on-${id}`, assignments }]);
    await three.send(`on-${id}`, ["a"]);
  }
  await three.admin.createTopics([{ name: "on-all", replicationFactor: 3 }]);
  await using _ = commands.start("run on-.*");
  await Promise.all(["on-1", "on-2"].map(commands.isCopied));
  three.cluster.node(2).signal("SIGSTOP");
  await three.send("on-1", ["b"]);
  await commands.isCopied("on-1");
  three.cluster.node(2).signal("SIGCONT");
  await three.send("on-2", ["b"]);
  await commands.isCopied("on-2");
  expect(await commands.mirror("promote on-all", 1)).toMatch("has 1 replica, and 3 on the source");
});
