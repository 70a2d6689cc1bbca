import type { Mutant } from "../mutant.ts";

export default {
  name: "alarm-deleted-topic-stays",
  what: "A broker that missed the deletion of a topic keeps its logs in quarantine.",
  profile: "ordinary",
  breaks: ["I100"],
  edits: [
    {
      file: "packages/broker/src/lifecycle/facts.ts",
      fragment: '? "topicDeleted" : "nothing"',
      replacement: '? "nothing" : "nothing"',
    },
    {
      file: "packages/broker/src/maintenance/log-quarantine.ts",
      fragment: "async #schedulePurge(): Promise<void> {",
      replacement: "async #schedulePurge(): Promise<void> {\n    return;",
    },
  ],
} satisfies Mutant;
