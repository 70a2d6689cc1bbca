import {
  scramIterationsMax,
  scramIterationsMin,
  type ScramMechanism,
  scramMechanisms,
} from "@sordini/model";
import { userService } from "@sordini/rpc";
import { namesPerRequestMax } from "../limits.ts";
import { checkArray, checkNames, checkOptionNames, checkTypes, invalid } from "../options.ts";
import type { NewUser, UserDescription } from "../types/user-admin.ts";
import type { AdminCalls } from "./calls.ts";
import { outcomeOf, sendInChunks, valuesOf } from "./items.ts";

/** See `Admin.describeUsers`. */
export async function describeUsers(
  calls: AdminCalls,
  names: readonly string[] | undefined,
): Promise<UserDescription[]> {
  const describe = async (chunk: string[]) => {
    const { users } = await calls.read(userService.describeUsers, { names: chunk });
    return users.map((user) => outcomeOf(user.name, user));
  };
  if (names !== undefined) checkNames(names, "users to describe");
  if (names?.length === 0) return [];
  const chunks = { countMax: namesPerRequestMax, nameOf: (name: string) => name };
  const described = await (names ? sendInChunks(names, chunks, describe) : describe([]));
  return valuesOf(described, ({ name, credentials }) => ({
    name,
    credentials: credentials.map(({ mechanism, iterations }) => ({
      mechanism: mechanism as ScramMechanism,
      iterations,
    })),
  }));
}

/** See `Admin.setUser`. */
export async function setUser(calls: AdminCalls, user: NewUser): Promise<void> {
  checkNewUser(user);
  const scram = await import("@sordini/security/sasl-client");
  const { name, password, mechanisms = scramMechanisms, iterations = scramIterationsMin } = user;
  const derive = async (mechanism: ScramMechanism) => {
    const salting = { mechanism, salt: scram.randomSalt(), iterations };
    const saltedPassword = await scram.saltPassword({ ...salting, password });
    return { mechanism, ...scram.scramCredentialOf({ ...salting, saltedPassword }) };
  };
  const credentials = await Promise.all([...new Set(mechanisms)].map(derive));
  await calls.change(userService.setUser, { name, credentials });
}

/** See `Admin.deleteUser`. */
export async function deleteUser(calls: AdminCalls, name: string): Promise<void> {
  checkNames([name], "users to delete");
  await calls.change(userService.deleteUser, { name });
}

function checkNewUser(user: NewUser): void {
  const known = ["name", "password", "mechanisms", "iterations"];
  checkOptionNames(user, { subject: "a user", known, required: ["name", "password"] });
  const { name, password, mechanisms = scramMechanisms, iterations = scramIterationsMin } = user;
  checkNames([name], "users to set");
  // `checkTypes` would show the value.
  if (typeof password !== "string" || password === "") {
    throw invalid("password must be a string that is not empty");
  }
  checkTypes(user, { iterations: "int32" });
  if (iterations < scramIterationsMin || iterations > scramIterationsMax) {
    const range = `from ${scramIterationsMin} to ${scramIterationsMax}`;
    throw invalid(`iterations must be ${range}, got ${iterations}`);
  }
  checkArray(mechanisms, "mechanisms");
  if (mechanisms.length === 0) throw invalid("mechanisms must not be empty");
  for (const mechanism of mechanisms) checkTypes({ mechanism }, { mechanism: scramMechanisms });
}
