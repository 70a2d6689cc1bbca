import type { Mutant } from "../mutant.ts";
import { featureFocus } from "../small-focus.ts";

export default {
  name: "sec-parked-fetch-not-ended",
  what: "A parked fetch keeps waiting after its permission was revoked.",
  breaks: ["I51"],
  focus: { ...featureFocus(["reset"], { isSecure: true }), intervalMs: 2000 },
  edits: [
    {
      file: "packages/broker/src/fetch/fetch.ts",
      fragment: "for (const cursor of this.#open) cursor.recheckPermissions();",
      replacement: "",
    },
  ],
} satisfies Mutant;
