import { test } from "vitest";
import { expectNoLossAfterKill } from "./one-kill.ts";

test.each([
  { client: "kafkajs", target: "leader" },
  { client: "sordini", target: "all" },
  { client: "sordini", target: "controller" },
] as const)("kill -9 of $target loses and duplicates no record of $client", async (each) => {
  await expectNoLossAfterKill(each);
});
