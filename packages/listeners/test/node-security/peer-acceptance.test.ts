import type { TrustProbe } from "@sordini/peers";
import { expect, test } from "vitest";
import { PeerAcceptance } from "../../src/node-security/peer-acceptance.ts";

type Round = readonly TrustProbe["kind"][];
const ignore = (): void => undefined;

/** Returns whether the node is ready after each round of probes that it has made. */
async function readinessAfter(rounds: readonly Round[], ownProblem: string | null = null) {
  const verdicts: boolean[] = [];
  const due = [() => acceptance.start()];
  let checked = Promise.withResolvers<void>();
  const round = (): Round => rounds[verdicts.length] ?? [];
  const acceptance: PeerAcceptance = new PeerAcceptance({
    peers: () => round().map((_, nodeId) => ({ nodeId, host: "peer", port: 1 })),
    probe: ({ nodeId }) => Promise.resolve({ kind: round()[nodeId] ?? "refused", reason: "No" }),
    checkOwn: () => ownProblem,
    onChecked: () => checked.resolve(),
    timers: {
      after(_, callback) {
        due.push(callback);
        return { cancel: ignore };
      },
    },
    log: { debug: ignore, info: ignore, warn: ignore, error: ignore },
  });
  while (due.length > 0 && verdicts.length < rounds.length) {
    checked = Promise.withResolvers();
    due.pop()?.();
    await checked.promise;
    verdicts.push(acceptance.isReady);
  }
  return verdicts;
}

test("a refused node is ready once one peer accepts it, and then stops probing", async () => {
  const rounds: Round[] = [["refused", "unreachable"], ["refused", "accepted"], ["refused"]];
  expect(await readinessAfter(rounds)).toEqual([false, true]);
});

test("the first node stays ready until two newcomers refuse it", async () => {
  const rounds: Round[] = [[], ["unreachable"], ["refused"], ["refused", "refused"]];
  expect(await readinessAfter(rounds)).toEqual([true, true, true, false]);
});

test("a certificate that peers cannot accept matters only if there are peers", async () => {
  expect(await readinessAfter([["accepted"], []], "It has expired")).toEqual([false, true]);
});
