import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "controller-publishes-uncommitted",
  what: "The active controller sends uncommitted metadata to brokers.",
  breaks: ["I12", "I7"],
  focus: quorumFocus(["Raft leader crashes", "controller cut off"]),
  edits: [
    {
      file: "packages/controller/src/sessions/session-feed.ts",
      fragment: "to: applied })",
      replacement: "to: log.last })",
    },
  ],
} satisfies Mutant;
