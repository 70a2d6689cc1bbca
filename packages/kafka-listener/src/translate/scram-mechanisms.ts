import { type ScramMechanism, scramMechanisms } from "@sordini/model";

/** The numbers by which keys 50 and 51 name the mechanisms (KIP-554). */
export const scramMechanismCodes: Readonly<Record<ScramMechanism, number>> = {
  "SCRAM-SHA-256": 1,
  "SCRAM-SHA-512": 2,
};

/** Returns the mechanism with this number, or "UNKNOWN", which the controller rejects. */
export function scramMechanismOf(code: number): ScramMechanism | "UNKNOWN" {
  return scramMechanisms.find((mechanism) => scramMechanismCodes[mechanism] === code) ?? "UNKNOWN";
}
