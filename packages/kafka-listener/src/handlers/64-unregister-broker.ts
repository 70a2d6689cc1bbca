import { apis } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/** UnregisterBroker v0 removes a fenced broker that will not return. */
export const unregisterBroker = handler({
  api: apis.unregisterBroker,
  versions: [0, 0],
  operations: ["unregisterBroker"],
  async handle({ brokerId }, context) {
    const command = { kind: "unregisterBroker", brokerId } as const;
    return outcomeOf(await context.broker.unregisterBroker(command, context));
  },
});
