import type { Mutant } from "../mutant.ts";
import { registryFocus } from "../registry-focus.ts";

export default {
  name: "schema-reply-before-commit",
  what: "The registry responds to a change as soon as it has appended the records.",
  focus: registryFocus,
  breaks: ["I62"],
  edits: [
    {
      file: "packages/broker/src/schemas/store.ts",
      fragment: "void shard.submit(command, call);",
      replacement:
        "const { reply } = registryStateMachine.plan(shard.state, command, this.context());\n" +
        "void shard.submit(command, call);\ncall.respond(reply);",
    },
  ],
} satisfies Mutant;
