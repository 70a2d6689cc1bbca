import type { Mutant } from "../mutant.ts";
import { streamsFocus } from "../streams-focus.ts";

export default {
  name: "streams-restores-to-last-stable",
  what: "A restore stops at the last stable offset, and so misses a commit whose marker is late.",
  focus: streamsFocus,
  breaks: ["I67", "I68"],
  edits: [
    {
      file: "packages/streams/src/restore/store-replica.ts",
      fragment: "await this.#context.changelogs.writeBarrier(this.changelog, signal)",
      replacement: "changelog.endOffset",
    },
    {
      file: "packages/streams/src/restore/changelogs.ts",
      fragment: 'isolation: "read_uncommitted"',
      replacement: 'isolation: "read_committed"',
    },
  ],
} satisfies Mutant;
