import { expect, test } from "vitest";
import { checkSystemFaults } from "../src/disks/system-faults.ts";
import { measure } from "../src/table/measure.ts";
import { scenarios } from "../src/table/scenarios.ts";

test.skipIf(checkSystemFaults() !== null).each(scenarios)(
  "$name: no record is lost, and writes resume",
  async (scenario) => {
    expect(await measure("sordini", scenario)).toMatchObject({ lost: 0, hasResumed: true });
  },
  300_000,
);
