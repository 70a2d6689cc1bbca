import type { Mutant } from "../mutant.ts";

export default {
  name: "move-new-replica-joins-early",
  what: "A replica that a move adds joins the ISR before it has copied the committed records.",
  focus: {
    shape: {
      controllers: 1,
      spareControllers: 0,
      brokers: 4,
      producers: 1,
      readers: 1,
      moveIntervalMs: 50,
    },
    faults: ["reset"],
    intervalMs: 1_000,
  },
  breaks: ["I16", "I18"],
  edits: [
    {
      file: "packages/replication/src/isr.ts",
      fragment: "return durableEnd >= leader.highWatermark && durableEnd >= leader.epochStart;",
      replacement:
        "if (leader.adding.includes(follower.nodeId)) return true;\n" +
        "return durableEnd >= leader.highWatermark && durableEnd >= leader.epochStart;",
    },
  ],
} satisfies Mutant;
