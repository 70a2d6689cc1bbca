import type { Mutant } from "../mutant.ts";

export default {
  name: "topic-change-answered-before-replay",
  what: "A broker confirms a change of topics before its own metadata shows the change.",
  breaks: ["I49"],
  edits: [
    {
      file: "packages/broker/src/controller/metadata-sync.ts",
      fragment: "if (!changesTopics(command)) {",
      replacement: "if (changesTopics(command)) return reply;\n    if (!changesTopics(command)) {",
    },
  ],
} satisfies Mutant;
