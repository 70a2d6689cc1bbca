import { expect, test } from "vitest";
import { countSamples, type CpuProfile } from "../src/acls/profile.ts";

const requests = "file:///packages/broker/src/requests";

function node(id: number, frame: string, children: readonly number[] = []) {
  const [functionName = "", url = ""] = frame.split(" ");
  return { id, callFrame: { functionName, url }, children };
}

const profile: CpuProfile = {
  nodes: [
    node(1, "(root)", [2, 3, 7]),
    node(2, "(idle)"),
    node(3, `invoke ${requests}/pipeline.ts`, [4, 6]),
    node(4, `authorize ${requests}/partition-operations.ts`, [5]),
    node(5, "topicName file:///packages/broker/src/controller/cluster-view.ts"),
    node(6, `handle ${requests}/partition-operations.ts`),
    node(7, `checkTopicId ${requests}/authorizer.ts`),
  ],
  startTime: 1000,
  samples: [4, 2, 3, 4, 5, 6, 7, 7],
  timeDeltas: [10, 10, 10, 10, 10, 10, 10, 10],
};

test("authorization includes what it calls, but not its callers or the handler", () => {
  expect(countSamples(profile, { fromUs: 0, toUs: 2000 })).toEqual({ busy: 7, authorization: 5 });
});

test("samples outside of the interval are not counted", () => {
  const interval = { fromUs: 1015, toUs: 1075 };
  expect(countSamples(profile, interval)).toEqual({ busy: 5, authorization: 3 });
});
