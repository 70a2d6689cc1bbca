import type { Mutant } from "../mutant.ts";

export default {
  name: "sec-parked-fetch-not-ended",
  what: "A parked fetch keeps waiting after its permission was revoked.",
  focus: {
    shape: { isSecure: true, producers: 1, brokers: 1, controllers: 1 },
    faults: ["reset"],
    intervalMs: 2_000,
  },
  breaks: ["I51"],
  edits: [
    {
      file: "packages/broker/src/fetch/fetch.ts",
      fragment: "for (const cursor of this.#open) cursor.recheckPermissions();",
      replacement: "",
    },
  ],
} satisfies Mutant;
