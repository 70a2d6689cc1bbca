import type { X509Certificate } from "node:crypto";
import type { Clock, LogSink, Millis, Timer, Timers } from "@sordini/base";
import type { ExpiringCertificate } from "@sordini/model/health";
import type { SecuritySettings } from "../settings.ts";
import { subjectOf } from "./certificate-names.ts";
import { dayMs, findExpiring } from "./expiry.ts";
import {
  type KeyMaterial,
  parseKeyMaterial,
  readStores,
  type StoreSources,
} from "./key-material.ts";
import { dhparam, protocolOptionsOf } from "./protocol-options.ts";
import { TlsConfigError } from "./settings.ts";
import { trialHandshake } from "./trial-handshake.ts";
import { certificatesOf, certificationPath, expiryMsOf } from "./trust.ts";

export interface KeyStoreOptions {
  readonly settings: SecuritySettings;
  /** How often the files are compared with their previous contents. */
  readonly reloadIntervalMs: Millis;
  readonly clock: Pick<Clock, "wallMs">;
  readonly timers: Pick<Timers, "after">;
  readonly log: LogSink;
}

type Unsubscribe = () => void;

/** Resolves to the reason why new contents must not replace the current ones, or to null. */
export type ReloadCheck = (next: KeyMaterial) => Promise<string | null>;

/** Stores that have passed every check that does not depend on the time. */
interface Loaded {
  readonly sources: StoreSources;
  readonly material: KeyMaterial;
  readonly certificate: OwnCertificate | null;
}

interface OwnCertificate {
  readonly subject: string;
  readonly store: string;
  readonly validFromMs: Millis;
  readonly validToMs: Millis;
  /** The certificate and its known issuers. */
  readonly path: readonly X509Certificate[];
  /** The earliest expiry in `path`. */
  readonly trustedUntilMs: Millis;
}

/**
 * Holds the validated contents of one key store and trust store, and reloads them when their files
 * change. Invalid files are logged once and leave the previous contents in force
 * (docs/design/requests.md#connections).
 *
 * It polls because `fs.watch` misses updates of a Kubernetes Secret, which replace a symbolic link.
 */
export class KeyStore {
  readonly #options: KeyStoreOptions;
  readonly #listeners = new Set<() => void>();
  readonly #checks: ReloadCheck[] = [];
  #current: Loaded;
  /** The files as they were last read. The outcome is kept so that they are parsed only once. */
  #latest: { readonly sources: StoreSources; readonly outcome: Promise<Loaded> };
  #loggedProblem: string | null = null;
  #loggedExpiry = { state: "", atMs: 0 };
  /** Null once the store is closed. */
  #timer: Timer | null = null;

  private constructor(options: KeyStoreOptions, sources: StoreSources, loaded: Loaded) {
    this.#options = options;
    this.#current = loaded;
    this.#latest = { sources, outcome: Promise.resolve(loaded) };
    this.#warnAboutExpiry();
    this.#schedulePoll();
  }

  /** Reads and validates the stores. Throws TlsConfigError, but not because of a date. */
  static async open(options: KeyStoreOptions): Promise<KeyStore> {
    const sources = await readStores(options.settings);
    const loaded = await load(sources, options.settings);
    return new KeyStore(options, sources, loaded);
  }

  /** Returns the material for a new connection. It is the same object until the files change. */
  current(): KeyMaterial {
    return this.#current.material;
  }

  /** The wall-clock time at which the certificate or its CA expires; null without a key store. */
  get expiresAtMs(): Millis | null {
    return this.#current.certificate?.trustedUntilMs ?? null;
  }

  /** Returns the certificates that are overdue for renewal, among this store's own and its CAs'. */
  expiring(): ExpiringCertificate[] {
    return findExpiring(this.#current.certificate?.path ?? [], this.#options.clock.wallMs());
  }

  /** Returns why the current certificate is not valid now, or null. */
  checkDates(): string | null {
    return checkDates(this.#current, this.#options.clock.wallMs());
  }

  /** Why the files on disk are not in use, or null if they are. */
  get reloadProblem(): string | null {
    return this.#loggedProblem;
  }

  /** Adds a condition for every later reload. */
  addCheck(check: ReloadCheck): void {
    this.#checks.push(check);
  }

  /** Calls `listener` after each reload. Returns a function that removes the listener. */
  onChanged(listener: () => void): Unsubscribe {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  /** Stops watching the files. */
  close(): void {
    this.#timer?.cancel();
    this.#timer = null;
    this.#listeners.clear();
  }

  #schedulePoll(): void {
    const { timers, reloadIntervalMs } = this.#options;
    this.#timer = timers.after(reloadIntervalMs, () => void this.#poll());
  }

  async #poll(): Promise<void> {
    const outcome = await this.#readLatest().catch((error: unknown) => error as Error);
    if (this.#timer === null) return;
    if (outcome instanceof Error) this.#logProblem(outcome.message);
    else this.#apply(outcome);
    this.#warnAboutExpiry();
    this.#schedulePoll();
  }

  async #readLatest(): Promise<Loaded> {
    const { settings } = this.#options;
    const sources = await readStores(settings);
    if (!haveSameContents(sources, this.#latest.sources)) {
      this.#latest = { sources, outcome: load(sources, settings) };
    }
    const loaded = await this.#latest.outcome;
    // Each poll repeats the checks, because their outcome depends on the time.
    const problem = loaded === this.#current ? null : await this.#check(loaded);
    if (problem === null) return loaded;
    const step = await this.#findStepTowards(sources);
    if (step === null) throw new TlsConfigError(problem);
    return step;
  }

  /**
   * Two steps of a rotation can arrive together. This returns the current stores with only one file
   * replaced, if that is valid. The next poll then tries the other file again.
   */
  async #findStepTowards(target: StoreSources): Promise<Loaded | null> {
    const { sources } = this.#current;
    for (const kind of ["truststore", "keystore"] as const) {
      const mixed = { ...sources, [kind]: target[kind] };
      if (haveSameContents(mixed, sources) || haveSameContents(mixed, target)) continue;
      const step = await load(mixed, this.#options.settings);
      if ((await this.#check(step)) === null) return step;
    }
    return null;
  }

  async #check(next: Loaded): Promise<string | null> {
    const keepsCertificate = next.material.cert === this.#current.material.cert;
    let problem = keepsCertificate ? null : checkDates(next, this.#options.clock.wallMs());
    for (const check of this.#checks) problem ??= await check(next.material);
    return problem;
  }

  #apply(loaded: Loaded): void {
    this.#loggedProblem = null;
    if (loaded === this.#current) return;
    this.#current = loaded;
    const { certificate } = loaded;
    const fields = certificate === null ? {} : logFieldsOf(certificate);
    this.#options.log.info("Reloaded the TLS stores", fields);
    for (const listener of this.#listeners) listener();
  }

  #logProblem(reason: string): void {
    if (reason === this.#loggedProblem) return;
    this.#loggedProblem = reason;
    this.#options.log.error("Cannot reload the TLS stores; the previous ones stay in use", {
      reason,
    });
  }

  /** Logs what health reports: as soon as it changes, and then once a day. */
  #warnAboutExpiry(): void {
    const { clock, log } = this.#options;
    const expiring = this.expiring();
    const [state, nowMs] = [JSON.stringify(expiring), clock.wallMs()];
    if (state === this.#loggedExpiry.state && nowMs < this.#loggedExpiry.atMs + dayMs) return;
    this.#loggedExpiry = { state, atMs: nowMs };
    const store = this.#current.certificate?.store ?? "";
    for (const { subject, isAuthority, expiresAt, hasExpired } of expiring) {
      const advice = isAuthority
        ? "Replace this CA, as `sordini cluster health` describes; no restart is needed"
        : "Renew it at its issuer or with `sordini certs create`; no restart is needed";
      const fields = { subject, store, expiresAt, advice };
      if (hasExpired) log.error("The TLS certificate of this node has expired", fields);
      else log.warn("The TLS certificate of this node expires soon", fields);
    }
  }
}

async function load(sources: StoreSources, settings: SecuritySettings): Promise<Loaded> {
  const protocolOptions = protocolOptionsOf(settings);
  const material = await parseKeyMaterial(sources, settings);
  const chain = certificatesOf(material.cert);
  const [leaf] = chain;
  if (leaf === undefined || sources.keystore === null)
    return { sources, material, certificate: null };
  const store = sources.keystore.name;
  try {
    // Node accepts some keys with which every handshake then fails.
    const server = { ...material, ...protocolOptions, dhparam };
    await trialHandshake({ server, client: { ...server, cert: undefined, key: undefined } });
  } catch (error) {
    const { reason, message } = error as Error & { readonly reason?: string };
    throw new TlsConfigError(
      `A TLS handshake with the key in ${store} fails: ${reason ?? message}. ` +
        "Use an EC key or an RSA key of at least 2048 bits, of a type that ssl.cipher.suites " +
        "allows.",
    );
  }
  const path = certificationPath(chain, certificatesOf(material.ca));
  const certificate = {
    subject: subjectOf(leaf),
    store,
    validFromMs: leaf.validFromDate.getTime(),
    validToMs: expiryMsOf(leaf),
    path,
    trustedUntilMs: Math.min(...path.map(expiryMsOf)),
  };
  return { sources, material, certificate };
}

function checkDates({ certificate }: Loaded, nowMs: Millis): string | null {
  if (certificate === null) return null;
  const { subject, store, validFromMs, validToMs } = certificate;
  if (nowMs > validToMs) {
    return (
      `The certificate "${subject}" in ${store} expired at ${isoTime(validToMs)}. ` +
      "Replace it with a renewed one."
    );
  }
  if (nowMs >= validFromMs) return null;
  return (
    `The certificate "${subject}" in ${store} is not valid before ${isoTime(validFromMs)}. ` +
    "Check this machine's clock."
  );
}

function haveSameContents(first: StoreSources, second: StoreSources): boolean {
  return (["keystore", "truststore"] as const).every((kind) => {
    const [one, other] = [first[kind], second[kind]];
    return one === null || other === null ? one === other : one.bytes.equals(other.bytes);
  });
}

function logFieldsOf({ subject, store, trustedUntilMs: expiresAtMs }: OwnCertificate) {
  return { subject, store, expiresAt: isoTime(expiresAtMs) };
}

function isoTime(wallMs: Millis): string {
  return new Date(wallMs).toISOString();
}
