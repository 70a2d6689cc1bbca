import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-store-recreated-when-locked",
  what: "A Raft store that is locked by another process is treated as corrupt.",
  breaks: ["I13"],
  focus: quorumFocus(["store refused"]),
  edits: [
    {
      file: "packages/controller/src/raft-store/opening-store.ts",
      fragment: 'error.code === "CORRUPTED"',
      replacement: 'error.code !== "CLOSED"',
    },
  ],
} satisfies Mutant;
