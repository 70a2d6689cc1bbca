import { test } from "vitest";
import { expectNoLossAfterKill } from "./one-kill.ts";

test("kill -9 of a leader loses and duplicates no record", async () => {
  await expectNoLossAfterKill({ client: "sordini", target: "leader" });
});
