import type { Mutant } from "../mutant.ts";
import { storeFocus } from "../store-focus.ts";

export default {
  name: "store-remote-read-shows-aborted",
  what: "A fetch from the object store lists no aborted transactions.",
  focus: storeFocus,
  breaks: ["I98"],
  edits: [
    {
      file: "packages/broker/src/fetch/fetch-reader.ts",
      fragment: 'isolation === "readCommitted" ? block : null',
      replacement: "null",
    },
  ],
} satisfies Mutant;
