import { createReadStream } from "node:fs";
import { type Clock, type LogSink, sleep, type Timers } from "@sordini/base";
import { createLocalJWKSet, errors, type JSONWebKeySet, type JWTVerifyGetKey } from "jose";
import { decodeText, readLimited } from "@sordini/platform/text";
import { TlsConfigError } from "../tls/settings.ts";
import { keySetBytesMax, keySetReloadIntervalMsMin, keySetTimeoutMs } from "./limits.ts";
import { isSuccess, requestProvider } from "./provider-request.ts";
import { type KeySetSettings, SaslConfigError } from "./settings.ts";

const privateCaAdvice = "For a private CA, set the JAAS option ssl.truststore.location.";

export interface KeySetPorts {
  readonly clock: Clock;
  readonly timers: Timers;
  readonly log: LogSink;
}

/**
 * The public keys of an identity provider (a JWKS, RFC 7517). They are loaded again when a login
 * finds them old or names an unknown key. If that fails, the last good keys stay in force, so an
 * outage of the provider does not lock out the clients that have valid tokens.
 */
export class KeySet {
  readonly #settings: KeySetSettings;
  readonly #ports: KeySetPorts;
  #keys: JWTVerifyGetKey;
  #loadedAtMs: number;
  #attemptedAtMs = Number.NEGATIVE_INFINITY;
  #lastAttempt: Promise<void> = Promise.resolve();

  private constructor(keys: JWTVerifyGetKey, settings: KeySetSettings, ports: KeySetPorts) {
    this.#keys = keys;
    this.#settings = settings;
    this.#ports = ports;
    this.#loadedAtMs = ports.clock.monotonicMs();
  }

  /** Loads the keys, and retries a download with backoff. Throws SaslConfigError. */
  static async open(settings: KeySetSettings, ports: KeySetPorts): Promise<KeySet> {
    const { url, source, backoffMs, backoffMsMax } = settings;
    for (let delayMs = Math.max(1, backoffMs); ; delayMs *= 2) {
      try {
        return new KeySet(await loadKeys(settings), settings, ports);
      } catch (error) {
        if (error instanceof TlsConfigError) throw new SaslConfigError(error.message);
        if (url.protocol === "file:" || delayMs > backoffMsMax) {
          throw new SaslConfigError(
            `Cannot load the keys that ${source} names: ${reasonOf(error)}. Check that URL.` +
              (url.protocol === "https:" ? ` ${privateCaAdvice}` : ""),
          );
        }
      }
      await sleep(ports.timers, delayMs);
    }
  }

  /** Finds the key for a token's header. Rejects if there is none. */
  readonly keyFor: JWTVerifyGetKey = async (header, token) => {
    const ageMs = this.#ports.clock.monotonicMs() - this.#loadedAtMs;
    if (ageMs >= this.#settings.refreshMs) await this.#reload();
    try {
      return await this.#keys(header, token);
    } catch (error) {
      if (!(error instanceof errors.JWKSNoMatchingKey)) throw error;
      await this.#reload();
      return this.#keys(header, token);
    }
  };

  /** Concurrent logins share one attempt. Never rejects. */
  #reload(): Promise<void> {
    const nowMs = this.#ports.clock.monotonicMs();
    if (nowMs - this.#attemptedAtMs < keySetReloadIntervalMsMin) return this.#lastAttempt;
    this.#attemptedAtMs = nowMs;
    this.#lastAttempt = this.#replaceKeys();
    return this.#lastAttempt;
  }

  async #replaceKeys(): Promise<void> {
    const { clock, log } = this.#ports;
    try {
      this.#keys = await loadKeys(this.#settings);
      this.#loadedAtMs = clock.monotonicMs();
    } catch (error) {
      log.warn("Cannot reload the keys for OAUTHBEARER; the previous keys stay in force", {
        setting: this.#settings.source,
        reason: reasonOf(error),
      });
    }
  }
}

async function loadKeys(settings: KeySetSettings): Promise<JWTVerifyGetKey> {
  const bytes = await readLimited(await openUrl(settings), "it", keySetBytesMax);
  const document = parseJson(decodeText(bytes, "it")) as JSONWebKeySet;
  const keys = createLocalJWKSet(document);
  const hasSigningKey = document.keys.some(
    ({ kty = "", use = "sig", d }) => /^(RSA|EC|OKP)$/.test(kty) && use === "sig" && !d,
  );
  if (!hasSigningKey) throw new Error("it contains no public key for signatures");
  return keys;
}

async function openUrl({ url, jaasOptions }: KeySetSettings): Promise<AsyncIterable<Uint8Array>> {
  if (url.protocol === "file:") {
    return createReadStream(url, { signal: AbortSignal.timeout(keySetTimeoutMs) });
  }
  const response = await requestProvider(url, { jaasOptions });
  if (isSuccess(response)) return response;
  response.destroy();
  throw new Error(`the response has HTTP status ${response.statusCode}`);
}

function parseJson(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    // The parser's error quotes the text, which may be a secret file that was named by mistake.
    throw new Error("it is not JSON");
  }
}

/** Node reports a timeout in `cause`, and gives only a `code` if every address refuses. */
function reasonOf(error: unknown): string {
  const { message, cause, code = "" } = error as NodeJS.ErrnoException;
  return cause instanceof Error && cause.message !== "" ? cause.message : message || code;
}
