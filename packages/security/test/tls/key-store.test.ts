import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { createCa, issueNodeCertificate } from "../../src/certificates/index.ts";
import { KeyStore } from "../../src/tls/index.ts";
import { settingsOf } from "./fixtures.ts";

const dayMs = 86_400_000;
const startMs = Date.UTC(2030, 0);
const day = (number: number): Date => new Date(startMs + number * dayMs);
const ca = await createCa({ notBefore: day(0), notAfter: day(1_000) });

async function validDuring(firstDay: number, lastDay: number) {
  const dates = { notBefore: day(firstDay), notAfter: day(lastDay) };
  return issueNodeCertificate(ca, { nodeId: 1, hosts: [], ...dates });
}

/** A key store file, with a clock and polls that the test controls. */
class Files {
  readonly path = join(mkdtempSync(join(tmpdir(), "sordini-key-store-")), "node.pem");
  readonly #lines: string[] = [];
  #nowMs = startMs;
  #poll = (): void => undefined;
  #onScheduled = (): void => undefined;

  constructor() {
    onTestFinished(() => rmSync(join(this.path, ".."), { recursive: true }));
  }

  write({ key, cert }: { readonly key: string; readonly cert: string }): this {
    writeFileSync(this.path, key + cert);
    return this;
  }

  open(more = {}): Promise<KeyStore> {
    const record = (message: string): void => void this.#lines.push(message);
    const stores = { "ssl.keystore.location": this.path, "ssl.truststore.certificates": ca.cert };
    const after = (_: number, poll: () => void) => {
      this.#poll = poll;
      this.#onScheduled();
      return { cancel: () => undefined };
    };
    return KeyStore.open({
      settings: settingsOf({ ...stores, ...more }),
      reloadIntervalMs: 1,
      clock: { wallMs: () => this.#nowMs },
      timers: { after },
      log: { debug: record, info: record, warn: record, error: record },
    });
  }

  /** Runs one poll on the given day, and returns what it has logged. */
  async pollOn(dayNumber: number): Promise<string[]> {
    this.#nowMs = day(dayNumber).getTime();
    await new Promise<void>((resolve) => {
      this.#onScheduled = resolve;
      this.#poll();
    });
    return this.#lines.splice(0);
  }
}

const reloaded = "Reloaded the TLS stores";
const refused = "Cannot reload the TLS stores; the previous ones stay in use";
const expiring = "The TLS certificate of this node expires soon";

test("a changed file is applied once", async () => {
  const files = new Files().write(await validDuring(0, 365));
  const store = await files.open();
  const keys: unknown[] = [];
  store.onChanged(() => keys.push(store.current().key));
  expect(await files.pollOn(1)).toEqual([]);
  const renewed = await validDuring(0, 500);
  expect(await files.write(renewed).pollOn(1)).toEqual([reloaded]);
  expect(await files.pollOn(1)).toEqual([]);
  expect(keys).toEqual([renewed.key]);
  expect(store.expiresAtMs).toBe(day(500).getTime());
});

test("each bad file is logged once, and leaves the previous material in force", async () => {
  const [first, second] = [await validDuring(0, 365), await validDuring(0, 365)];
  const files = new Files().write(first);
  const store = await files.open();
  const before = store.current();
  const expired = await validDuring(0, 1);
  for (const damage of [
    () => files.write({ key: "", cert: "" }),
    () => files.write({ key: first.key, cert: second.cert }),
    () => rmSync(files.path),
    () => files.write(expired),
  ]) {
    damage();
    expect(await files.pollOn(2)).toEqual([refused]);
    expect(await files.pollOn(2)).toEqual([]);
    expect(store.current()).toBe(before);
  }
  expect(await files.write(second).pollOn(2)).toEqual([reloaded]);
});

test("a certificate from the future is applied when it becomes valid", async () => {
  const files = new Files().write(await validDuring(0, 365));
  await files.open();
  expect(await files.write(await validDuring(5, 365)).pollOn(4)).toEqual([refused]);
  expect(await files.pollOn(5)).toEqual([reloaded]);
});

test("S23: a node warns daily before its expiry, and recovers by a new file alone", async () => {
  const files = new Files().write(await validDuring(0, 365));
  const store = await files.open();
  expect(await files.pollOn(334)).toEqual([]);
  expect(await files.pollOn(336)).toEqual([expiring]);
  expect(await files.pollOn(336.5)).toEqual([]);
  expect(await files.pollOn(364.9)).toEqual([expiring]);
  expect(await files.pollOn(365.1)).toEqual(["The TLS certificate of this node has expired"]);
  const renewed = await validDuring(365, 700);
  expect(await files.write(renewed).pollOn(366)).toEqual([reloaded]);
  expect(store.current().cert).toBe(renewed.cert);
});

test("the expiry is that of the CA if the CA expires first", async () => {
  const store = await new Files().write(await validDuring(0, 2_000)).open();
  expect(store.expiresAtMs).toBe(day(1_000).getTime());
});

test("the log and health name an expiring CA, even above a short-lived certificate", async () => {
  const files = new Files().write(await validDuring(969, 972));
  const store = await files.open();
  expect([await files.pollOn(969.5), store.expiring()]).toEqual([[], []]);
  expect(await files.pollOn(970.5)).toEqual([expiring]);
  expect(store.expiring()).toMatchObject([
    { isAuthority: true, expiresAt: day(1_000).toISOString(), hasExpired: false },
  ]);
});

test.each([
  [-9, -1, /"CN=node-1" in the file .*node\.pem .* expired at 2029-12-31/],
  [1, 9, /is not valid before 2030-01-02.* Check this machine's clock/],
])("a certificate for days %i to %i is reported", async (firstDay, lastDay, message) => {
  const files = new Files().write(await validDuring(firstDay, lastDay));
  expect((await files.open()).checkDates()).toMatch(message);
});

test("a key with which no handshake can succeed is refused", async () => {
  const files = new Files().write(await validDuring(0, 365));
  const onlyRsa = { "ssl.cipher.suites": "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256" };
  await expect(files.open(onlyRsa)).rejects.toThrow(/handshake with the key in .* fails/);
});
