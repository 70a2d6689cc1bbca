import { isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { toRequestedAcl } from "../translate/acls.ts";
import { outcomeOf, resultAt } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/** CreateAcls v1-3 creates ACLs. This broker enforces them before it responds. */
export const createAcls = handler({
  api: apis.createAcls,
  versions: [1, 3],
  operations: ["createAcls"],
  async handle({ creations }, context) {
    const command = { kind: "createAcls", acls: creations.map(toRequestedAcl) } as const;
    const reply = await context.broker.createAcls(command, context);
    const results = isFailure(reply) ? reply : reply.results;
    return { results: creations.map((_, index) => outcomeOf(resultAt(results, index) ?? {})) };
  },
});
