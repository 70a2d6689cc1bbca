import type { Mutant } from "../mutant.ts";
import { logFocus } from "../small-focus.ts";

export default {
  name: "topic-change-answered-before-replay",
  what: "A broker acknowledges a topic change before its own metadata shows it.",
  breaks: ["I49"],
  focus: logFocus(["slow links"], { kafkaRounds: 10 }),
  edits: [
    {
      file: "packages/broker/src/controller/metadata-sync.ts",
      fragment: "if (!adminCommands[command.kind].awaitsReplay) {",
      replacement:
        "if (adminCommands[command.kind].awaitsReplay) return reply;\n    " +
        "if (!adminCommands[command.kind].awaitsReplay) {",
    },
  ],
} satisfies Mutant;
