import type { Mutant } from "../mutant.ts";
import { groupFocus } from "../small-focus.ts";

export default {
  name: "member-keeps-unfinished-work",
  what: "A member that gets a lost partition back continues after the records that it had fetched.",
  breaks: ["I41"],
  focus: {
    ...groupFocus(["pause"], {
      combined: true,
      groups: 2,
      looksLikeKafka3: false,
      recordsPerBatchMax: 10,
      segmentBytes: 1 << 20,
    }),
    intervalMs: 300,
  },
  edits: [
    {
      file: "packages/client/src/group/ownership.ts",
      fragment: "const { offset } = lost;",
      replacement: "const offset = lost.assigned.position;",
    },
  ],
} satisfies Mutant;
