import type { Mutant } from "../mutant.ts";
import { featureFocus } from "../small-focus.ts";

export default {
  name: "snapshot-position-in-wrong-segment",
  what: "The file position in a snapshot is used although the offset is now in another segment.",
  breaks: ["I13", "I45"],
  focus: {
    ...featureFocus(["kill", "clean restart"], {
      combined: true,
      idempotent: 1,
      deleters: 1,
      thinkMs: 80,
      segmentBytes: 1 << 20,
      segmentMs: 200,
    }),
    intervalMs: 300,
  },
  edits: [
    {
      file: "packages/storage/src/log/log-reader.ts",
      fragment: "segmentBase === segment.baseOffset",
      replacement: "true",
    },
    // The index would otherwise ignore a point from an earlier segment.
    {
      file: "packages/storage/src/log/log-reader.ts",
      fragment: "hint(point)",
      replacement: "hint({ ...point, offset: Math.max(point.offset, segment.baseOffset) })",
    },
    // A read would otherwise recover by scanning the segment from its start.
    {
      file: "packages/storage/src/log/log-reader.ts",
      fragment: "mayBeWrong &&",
      replacement: "false &&",
    },
  ],
} satisfies Mutant;
