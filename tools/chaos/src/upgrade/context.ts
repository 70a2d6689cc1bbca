import { untilWithRetries } from "@sordini/toolkit/until";
import type { RunContext } from "../runner/run.ts";
import type { OldVersion } from "./old-version.ts";

interface UpgradeParts extends RunContext {
  readonly old: OldVersion;
}

/** What the workloads of an upgrade share. `client` belongs to this checkout's SDK. */
export interface UpgradeContext extends UpgradeParts {
  readonly violation: (text: string) => void;
  /** Reports a violation if the background work rejects. */
  watch(name: string, work: Promise<void>): void;
  /** Polls until `holds` returns true. Throws on a timeout, a node's exit or a violation. */
  until(what: string, holds: () => boolean | Promise<boolean>): Promise<void>;
}

const waitMsMax = 60_000;
/** Several workloads poll at once, and each poll may ask all brokers. */
const pollMs = 250;
const violationsMax = 20;

/** Returns a context that appends to `violations`. */
export function upgradeContextOf(parts: UpgradeParts, violations: string[]): UpgradeContext {
  const violation = (text: string): void => {
    if (violations.length < violationsMax) violations.push(text);
  };
  return {
    ...parts,
    violation,
    watch: (name, work) => void work.catch((error) => violation(`${name} failed: ${error}`)),
    until: (what, holds) =>
      untilWithRetries({ what, maxMs: waitMsMax, pollMs }, async () => {
        parts.environment.checkAlive();
        if (violations.length > 0) throw new Error("A check has failed");
        return holds();
      }),
  };
}
