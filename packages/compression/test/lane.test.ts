import { crc32c } from "@sordini/base";
import {
  permissiveRecordRules,
  BatchBuilder,
  opaqueBatch,
  readBatchHeader,
} from "@sordini/records";
import { expect, test } from "vitest";
import { Lane } from "../src/lane.ts";
import { Shares } from "../src/shares.ts";

const builder = new BatchBuilder({ bytesMax: 1 << 10 });
builder.append({ value: "x" }, 1000);
const bytes = builder.build({ crc32c });
const batch = opaqueBatch(bytes, { position: 0, header: readBatchHeader(bytes, 0) });
const question = { kind: "check", rules: permissiveRecordRules } as const;

/** Pushes a job for each name in the order of `asked`; tells whose turns came, of `ms` each. */
function serve(asked: readonly string[], ms: Readonly<Record<string, number>>): string[] {
  const lane = new Lane();
  const served: string[] = [];
  for (const name of asked) {
    lane.push(name, { batch, question, answer: () => served.push(name) });
  }
  for (let job = lane.shift(); job !== undefined; job = lane.shift()) {
    job.answer({ maxTimestamp: 0 });
    job.charge(ms[served.at(-1)!]!);
  }
  return served;
}

test("an address has its share, over however many connections it asks", () => {
  const greedy = ["10.0.0.1:1", "10.0.0.1:2", "10.0.0.1:3"];
  const modest = ["10.0.0.2:1", "10.0.0.2:1"];
  const ms = { ...Object.fromEntries(greedy.map((name) => [name, 90])), "10.0.0.2:1": 1 };
  const [first, ...others] = greedy;
  expect(serve([...greedy, ...modest], ms)).toEqual([first, ...modest, ...others]);
});

test("of one address, the connection that has used least is next", () => {
  const asked = ["[::1]:1", "[::1]:1", "[::1]:2", "[::1]:2", "[::1]:2"];
  const order = ["[::1]:1", "[::1]:2", "[::1]:2", "[::1]:2", "[::1]:1"];
  expect(serve(asked, { "[::1]:1": 90, "[::1]:2": 20 })).toEqual(order);
});

test("who has long been here does not wait until newcomers have used as much", () => {
  const shares = new Shares<null>();
  const enter = (name: string) => shares.enter(name, () => null);
  const serve = (ms: number) => {
    const served = shares.next()!;
    served.usedMs += ms;
    return served.name;
  };
  for (let i = 0; i < 1000; i++) enter("steady");
  for (let i = 0; i < 999; i++) serve(1);
  for (let i = 0; i < 10; i++) enter("new");
  expect([serve(90), serve(1)].toSorted()).toEqual(["new", "steady"]);
  enter("steady");
  expect([serve(1), serve(90)]).toEqual(["steady", "new"]);
});
