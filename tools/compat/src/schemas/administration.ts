import assert from "node:assert/strict";
import type { Administration, Connection, SchemaAdapter } from "./adapter.ts";
import { administerWithSdk, sdkErrorCodeOf } from "./clients/sordini.ts";
import { print } from "./report.ts";
import type { Run } from "./round-trips.ts";

const record = (fields: readonly object[]) => JSON.stringify({ type: "record", name: "R", fields });
const first = record([{ name: "a", type: "string" }]);
const compatible = record([{ name: "b", type: "int", default: 0 }]);
const incompatible = record([{ name: "c", type: "int" }]);
const respelled =
  '{"fields": [{"type": {"type": "string"}, "name": "a"}], "name": "R", "type": "record"}';

/** Asserts that a call fails with this `error_code`. */
type Refuses = (code: number, call: Promise<unknown>) => Promise<void>;

/** Takes one subject through its life with each client. The SDK makes the calls that one lacks. */
export async function checkAdministration(run: Run, connect: () => Connection): Promise<void> {
  for (const [name, adapter] of run.adapters) {
    const subject = `admin/${name} é`;
    const own = adapter.administer(connect(), subject);
    const fallback = administerWithSdk(connect(), subject);
    const missing = Object.keys(fallback).filter((call) => !(call in own));
    if (missing.length > 0) print(`note    ${name} has no call for ${missing.join(", ")}`);
    const refuses = refusalCheck(adapter);
    for (const check of [registration, settings, deletion]) {
      await run.report.check(`${check.name}: ${name}`, () =>
        check({ ...fallback, ...own }, refuses),
      );
    }
  }
}

/** The error may also be the SDK's. Some clients know only the HTTP status. */
export function refusalCheck(adapter: SchemaAdapter): Refuses {
  return (code, call) =>
    assert.rejects(call, (error) => {
      const reported = sdkErrorCodeOf(error) ?? adapter.errorCodeOf(error);
      const isExpected = reported === code || String(reported) === String(code).slice(0, 3);
      assert.ok(isExpected, `Expected the error code ${code}, got ${String(error)}`);
      return true;
    });
}

async function registration(subject: Administration, refuses: Refuses): Promise<void> {
  await refuses(40401, subject.idOfVersion(1));
  const id = await subject.register(first);
  assert.equal(await subject.register(respelled), id);
  assert.equal(await subject.lookUp(respelled), id);
  assert.equal(await subject.idOfVersion(1), id);
  await refuses(40402, subject.idOfVersion(2));
  await refuses(40403, subject.lookUp(compatible));
  assert.equal(await subject.isCompatible(compatible), true);
  assert.equal(await subject.isCompatible(incompatible), false);
  await refuses(42201, subject.isCompatible('{"type": "unknown"}'));
  await refuses(40901, subject.register(incompatible));
  assert.notEqual(await subject.register(compatible), id);
  assert.deepEqual(await subject.listVersions(), [1, 2]);
}

async function settings(subject: Administration, refuses: Refuses): Promise<void> {
  await subject.setCompatibility("NONE");
  assert.equal(await subject.getCompatibility(), "NONE");
  assert.equal(await subject.isCompatible(incompatible), true);
  await subject.setCompatibility("BACKWARD");
  await refuses(40409, subject.getMode());
  await subject.setMode("READONLY");
  assert.equal(await subject.getMode(), "READONLY");
  await refuses(42205, subject.register(record([])));
  await subject.setMode("READWRITE");
}

async function deletion(subject: Administration, refuses: Refuses): Promise<void> {
  await refuses(40407, subject.deleteVersion(1, true));
  assert.equal(await subject.deleteVersion(1, false), 1);
  await refuses(40406, subject.deleteVersion(1, false));
  assert.equal(await subject.deleteVersion(1, true), 1);
  await refuses(40405, subject.deleteSubject(true));
  assert.deepEqual(await subject.deleteSubject(false), [2]);
  await refuses(40404, subject.deleteSubject(false));
  assert.deepEqual(await subject.deleteSubject(true), [2]);
  await refuses(40401, subject.listVersions());
  await refuses(40408, subject.getCompatibility());
}
