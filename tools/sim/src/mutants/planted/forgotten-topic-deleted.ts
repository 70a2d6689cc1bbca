import type { Mutant } from "../mutant.ts";

export default {
  name: "forgotten-topic-deleted",
  what: "A broker deletes the logs of a topic that a metadata snapshot lacks.",
  focus: "disasters",
  breaks: ["I80"],
  edits: [
    {
      file: "packages/broker/src/maintenance/partition-manager.ts",
      fragment: "if (isSnapshot) this.#remover.onSnapshot();",
      replacement: "",
    },
  ],
} satisfies Mutant;
