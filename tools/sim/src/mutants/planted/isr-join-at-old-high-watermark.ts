import type { Mutant } from "../mutant.ts";
import { fastMachines, logFocus, rareCheckpoints } from "../small-focus.ts";

export default {
  name: "isr-join-at-old-high-watermark",
  what:
    "A follower joins the ISR at a new leader's high watermark, which may be below acknowledged " +
    "records.",
  breaks: ["I18", "I16"],
  focus: logFocus(["kill", "kill all", "leader kills"], {
    ...fastMachines,
    controller: { disconnectGraceMs: 10 },
    thinkMs: 20,
    storage: rareCheckpoints,
    segmentBytes: 1 << 20,
  }),
  edits: [
    {
      file: "packages/replication/src/isr.ts",
      fragment: "return durableEnd >= leader.highWatermark && durableEnd >= leader.epochStart;",
      replacement: "return durableEnd >= leader.highWatermark;",
    },
  ],
} satisfies Mutant;
