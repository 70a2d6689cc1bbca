import { usesTls } from "@sordini/model";
import type { NodeRole } from "@sordini/peers/health-check";
import type { ClientSecurity, TlsOptions } from "@sordini/security";
import type { ServerConfig } from "@sordini/server-config";
import { servesNodes } from "@sordini/server-config/listener-security";
import { ServerError } from "@sordini/server-config/server-error";
import { dialingSettingsOf } from "./dialing-settings.ts";
import { nodeLoginOf } from "./node-login.ts";

/**
 * Returns how a health check on the node's own machine connects to one of its listeners. It uses
 * the node's credentials, which are valid for a login only on a listener between nodes. Throws
 * ServerError.
 */
export async function localSecurityOf(
  config: ServerConfig,
  target: { readonly listener: string; readonly role: NodeRole },
): Promise<ClientSecurity> {
  const { listener } = target;
  const protocol = config.security.protocolOf(listener);
  return {
    tls: usesTls(protocol) ? await localTlsOptionsOf(config, listener) : undefined,
    sasl: servesNodes(config, listener) ? await nodeLoginOf(config, target) : undefined,
  };
}

async function localTlsOptionsOf(config: ServerConfig, listener: string): Promise<TlsOptions> {
  const { rootCertificates } = await import("node:tls");
  const { readKeyMaterial, TlsConfigError } = await import("@sordini/security/tls");
  const { presentable } = await import("./store-faults.ts");
  const settings = config.security.forListener(listener);
  const dialingSettings = dialingSettingsOf(settings);
  try {
    const accepting = await readKeyMaterial(settings);
    const { cert, key } = presentable(
      dialingSettings === settings ? accepting : await readKeyMaterial(dialingSettings),
    );
    // The trust store is for the certificates of clients, and need not cover the listener's own.
    const ca = [accepting.ca, accepting.cert, ...rootCertificates].filter(
      (pem) => pem !== undefined,
    );
    // The check connects to the bind address, which the certificate need not contain.
    return { ca, cert, key, verifyHostname: false };
  } catch (error) {
    if (!(error instanceof TlsConfigError)) throw error;
    throw new ServerError(error.message);
  }
}
