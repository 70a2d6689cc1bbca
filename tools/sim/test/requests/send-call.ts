import { type ErrorName, errorCode } from "@sordini/base";
import { apis, callApi, sdkSoftwareName } from "@sordini/wire";
import type { GuardedCluster } from "./guarded-cluster.ts";

/**
 * Sends a Call, whose request is an object or raw bytes. Returns the response, or the call's error.
 * Every failure in it has an `errorCode`, which `errorsIn` finds. Null means a closed connection.
 */
export function sendCall(cluster: GuardedCluster, name: string, request: object): Promise<unknown> {
  const json = request instanceof Uint8Array ? request : Buffer.from(JSON.stringify(request));
  return cluster.connect(async (exchange) => {
    const software = { clientSoftwareName: sdkSoftwareName, clientSoftwareVersion: "1" };
    await exchange(apis.apiVersions, 3, software);
    cluster.completed = [];
    const response = await exchange(callApi, 0, { name, json, timeoutMs: 5_000 });
    if (response === null) return null;
    if (response.errorCode !== 0) return { errorCode: response.errorCode };
    return JSON.parse(Buffer.from(response.json).toString(), (key, value: unknown) =>
      key === "error" ? { errorCode: errorCode(value as ErrorName) } : value,
    ) as unknown;
  });
}
