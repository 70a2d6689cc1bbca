import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "journal-ignores-salt",
  what: "Recovery accepts stale groups from an earlier use of a journal file.",
  breaks: ["I13"],
  focus: logFocus(["power loss", "blackout"], { segmentBytes: 1_000, thinkMs: 20 }),
  edits: [
    {
      file: "packages/storage/src/journal/journal-format.ts",
      fragment: "reader.uint32() !== salt.high || reader.uint32() !== salt.low",
      replacement: "reader.uint32() + reader.uint32() < 0",
    },
  ],
} satisfies Mutant;
