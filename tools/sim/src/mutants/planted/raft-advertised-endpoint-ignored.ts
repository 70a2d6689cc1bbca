import type { Mutant } from "../mutant.ts";
import { quorumFocus } from "../small-focus.ts";

export default {
  name: "raft-advertised-endpoint-ignored",
  what: "A controller keeps a peer's first advertised endpoint after it has moved.",
  breaks: ["L1", "L8"],
  focus: quorumFocus(["controller moves"]),
  edits: [
    {
      file: "packages/controller/src/quorum/address-book.ts",
      fragment: "isSameEndpoint(this.advertisedBy(peer), endpoint)",
      replacement: "this.advertisedBy(peer) !== undefined",
    },
  ],
} satisfies Mutant;
