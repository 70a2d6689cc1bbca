import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-endpoint-not-updated",
  what: "The leader keeps a voter's old endpoint in the log after the voter has moved.",
  breaks: ["L9"],
  focus: quorumFocus(["controller moves"]),
  edits: [
    {
      file: "packages/controller/src/quorum/voter-endpoints.ts",
      fragment: "isSameEndpoint(endpoint, voter.endpoint)",
      replacement: "voter.endpoint !== undefined",
    },
  ],
} satisfies Mutant;
