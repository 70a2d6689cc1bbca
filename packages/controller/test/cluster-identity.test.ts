import { expect, test } from "vitest";
import { nextIdentityStep } from "../src/quorum/cluster-identity.ts";

/** `responses` has the form "2=- 3=X", where a dash means that the voter has no cluster id. */
function step(nodeId: number, voters: readonly number[], responses = "") {
  const pairs = responses.split(" ").filter((pair) => pair !== "");
  const parsed = new Map(
    pairs.map((pair) => {
      const [id, clusterId = ""] = pair.split("=");
      return [Number(id), clusterId === "-" ? null : clusterId] as const;
    }),
  );
  return nextIdentityStep({ nodeId, voters, responses: parsed });
}

const generate = { kind: "generate" };
const adopt = { kind: "adopt", clusterId: "X" };
const wait = (reason: string) => ({ kind: "wait", reason });

test.each([
  ["a single voter generates the id", step(1, [1]), generate],
  [
    "the lowest voter generates the id if no voter has one",
    step(1, [1, 2, 3], "2=- 3=-"),
    generate,
  ],
  [
    "the lowest voter waits for an unreachable voter, which may hold an existing cluster",
    step(1, [1, 2, 3], "2=-"),
    wait("controller 3 did not respond"),
  ],
  [
    "other voters wait for the lowest",
    step(2, [1, 2, 3], "1=- 3=-"),
    wait("controller 1 has not generated the cluster id yet"),
  ],
  ["a voter adopts another voter's id", step(2, [1, 2, 3], "1=X"), adopt],
  ["the lowest voter adopts an id after a disk replacement", step(1, [1, 2, 3], "2=- 3=X"), adopt],
  ["a broker adopts the controllers' id", step(7, [1, 2, 3], "2=X"), adopt],
  [
    "a broker never generates an id",
    step(7, [1], "1=-"),
    wait("controller 1 has not generated the cluster id yet"),
  ],
  [
    "a broker waits if no voter responds",
    step(7, [1, 2]),
    wait("controllers 1, 2 did not respond"),
  ],
  [
    "two different ids are a conflict",
    step(1, [1, 2, 3], "2=X 3=Y"),
    {
      kind: "conflict",
      reason:
        "the controllers belong to different clusters: node 2 belongs to cluster X, node 3 to Y",
    },
  ],
])("%s", (_, found, expected) => expect(found).toEqual(expected));
