import { expect, test } from "vitest";
import { ActiveController } from "../src/controller/active-controller.ts";

const at = (nodeId: number, host: string) => ({ nodeId, host, port: 9093 });

/** Returns the hosts that are tried when none responds. */
function rotation(active: ActiveController, count: number): string[] {
  return Array.from({ length: count }, () => {
    const { candidate } = active;
    active.markInactive(candidate);
    return candidate.host;
  });
}

test("the voters from the log are tried first, and the configured addresses after them", () => {
  const active = new ActiveController([at(1, "a"), at(2, "old")]);
  active.setVoters([at(1, "a"), at(2, "new"), at(4, "d")]);
  expect(rotation(active, 5)).toEqual(["a", "new", "d", "old", "a"]);
});

test("a redirect leads to a controller that neither the log nor the settings list", () => {
  const active = new ActiveController([at(1, "a")]);
  expect(active.markInactive(at(1, "a"), { controllerId: 4 })).toBe(false);
  const hint = { controllerId: 4, controllerEndpoint: { host: "d", port: 9093 } };
  expect(active.markInactive(at(1, "a"), hint)).toBe(true);
  expect(rotation(active, 2)).toEqual(["d", "a"]);
});

test("an address that another node id has taken over is reported under the new id", () => {
  const active = new ActiveController([at(3, "c")]);
  active.confirm(active.candidate);
  active.setVoters([at(4, "c")]);
  expect(active.known).toBe(4);
});
