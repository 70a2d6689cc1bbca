import { isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { scramMechanismCodes } from "@sordini/model";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/** DescribeUserScramCredentials v0 lists the mechanisms of the named users, or of all users. */
export const describeUserScramCredentials = handler({
  api: apis.describeUserScramCredentials,
  versions: [0, 0],
  operations: ["describeUsers"],
  async handle({ users }, context) {
    const names = (users ?? []).map(({ name }) => name);
    const described = await context.broker.describeUsers(names, context);
    if (isFailure(described)) {
      const outcome = outcomeOf(described);
      return {
        ...outcome,
        results: names.map((user) => ({ user, ...outcome, credentialInfos: [] })),
      };
    }
    const results = described.map((each) => ({
      user: each.user,
      ...outcomeOf(each),
      credentialInfos: ("credentials" in each ? each.credentials : []).map(
        ({ mechanism, iterations }) => ({ mechanism: scramMechanismCodes[mechanism], iterations }),
      ),
    }));
    return { errorCode: 0, results };
  },
});
