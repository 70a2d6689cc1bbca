import type * as adminModule from "../admin/admin.ts";
import type { LeadersContext } from "../cluster/leader-calls.ts";
import { adminMethodNames } from "../generated/calls.ts";
import type { Admin } from "../types/admin.ts";

/** Null until `loadAdmin` has finished. */
let loaded: typeof adminModule | null = null;

/** Loads the admin's code. The simulator calls it in advance, because an import takes real time. */
export async function loadAdmin(): Promise<typeof adminModule> {
  loaded = await import("../admin/admin.ts");
  return loaded;
}

/** Returns an admin whose code is loaded by its first call, since most applications make none. */
export function lazyAdmin(context: LeadersContext): Admin {
  let admin: Admin | undefined;
  const methods = adminMethodNames.map((name) => [
    name,
    async (...parameters: unknown[]): Promise<unknown> => {
      const { createAdmin } = loaded ?? (await loadAdmin());
      admin ??= createAdmin(context);
      return Reflect.apply(admin[name], admin, parameters);
    },
  ]);
  // If the compiler reports a missing method here, run `npm run gen`.
  return Object.fromEntries(methods) as Pick<Admin, (typeof adminMethodNames)[number]>;
}
