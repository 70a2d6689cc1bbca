import { lostQuorum } from "../client/liveness.ts";
import { Notice } from "./display.tsx";

/** Says why parts of a view are missing. It shows nothing if there is no sentence. */
export function Warnings({ sentences }: { sentences: readonly (string | null)[] }) {
  const shown = [...new Set(sentences.filter((each) => each !== null).map(withoutKnownCause))];
  if (shown.length === 0) return null;
  return (
    <Notice tone="warning">
      {shown.map((sentence) => (
        <p key={sentence}>{sentence}</p>
      ))}
    </Notice>
  );
}

/** The banner of a lost quorum names the brokers that are down, so this omits socket errors. */
function withoutKnownCause(sentence: string): string {
  if (lostQuorum.value === null) return sentence;
  return sentence.replace(/[:.] .*\bE(CONN|HOST|NET)[A-Z]+\b.*/, ".");
}
