import type { BrokerApi, RequestContext } from "@sordini/broker";
import { newCredential, type UserChange } from "@sordini/metadata";
import type { Handlers, userService } from "@sordini/rpc";
import { orThrow } from "../translate/refuse.ts";
import { outcome } from "../translate/results.ts";
import { contextsOn } from "./request-context.ts";

/** Implements UserService on one listener of a broker. */
export function userHandlers(broker: BrokerApi, listener: string): Handlers<typeof userService> {
  const contextOf = contextsOn(listener);
  const alter = async (change: UserChange, context: RequestContext) => {
    const reply = await broker.alterUsers({ kind: "alterUsers", changes: [change] }, context);
    for (const result of orThrow(reply).results) orThrow(result);
    return {};
  };
  return {
    async describeUsers({ names }, origin) {
      const described = orThrow(await broker.describeUsers(names, contextOf(origin)));
      const users = described.map((each) => ({
        name: each.user,
        ...outcome(each),
        credentials: "credentials" in each ? [...each.credentials] : [],
      }));
      return { users };
    },
    setUser({ name: user, credentials, timeoutMs }, origin) {
      const set = credentials.map((credential) => newCredential(credential.mechanism, credential));
      // A request without credentials must not delete the user.
      const remove = set.length > 0 ? null : [];
      return alter({ user, set, remove }, contextOf(origin, timeoutMs));
    },
    deleteUser: ({ name: user, timeoutMs }, origin) =>
      alter({ user, set: [], remove: null }, contextOf(origin, timeoutMs)),
  };
}
