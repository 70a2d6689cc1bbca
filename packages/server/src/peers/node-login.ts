import { usesSasl } from "@sordini/base";
import type { NodeRole } from "@sordini/grpc-listener";
import type { PasswordOptions } from "@sordini/security";
import type { ServerConfig } from "../config/server-config.ts";
import { ServerError } from "../server-error.ts";

/**
 * Returns the credentials with which this node logs in to a listener of the given role, or
 * undefined if that listener does not use SASL. Throws ServerError if there are none.
 */
export async function nodeLoginOf(
  { security }: ServerConfig,
  { listener, role }: { readonly listener: string; readonly role: NodeRole },
): Promise<PasswordOptions | undefined> {
  if (!usesSasl(security.protocolOf(listener))) return undefined;
  const { nodeSaslOptions, SaslConfigError } = await import("@sordini/security/sasl");
  const settingsOf = (mechanism?: string) => security.forListener(listener, mechanism);
  try {
    return nodeSaslOptions({ listener, settingsOf }, role);
  } catch (error) {
    if (!(error instanceof SaslConfigError)) throw error;
    throw new ServerError(error.message);
  }
}
