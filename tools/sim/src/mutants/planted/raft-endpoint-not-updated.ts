import type { Mutant } from "../mutant.ts";

export default {
  name: "raft-endpoint-not-updated",
  what: "The leader keeps a voter's old endpoint in the log after the voter has moved.",
  breaks: ["L9"],
  edits: [
    {
      file: "packages/controller/src/quorum/voter-endpoints.ts",
      fragment: "isSameEndpoint(endpoint, voter.endpoint)",
      replacement: "voter.endpoint !== undefined",
    },
  ],
} satisfies Mutant;
