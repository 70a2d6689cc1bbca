import type { Model, Operation } from "../../src/checkers/metadata/linearizable.ts";

// Models one broker or cluster setting as a read-write register (I12).

export type RegisterCall =
  | { readonly kind: "write"; readonly key: string; readonly value: string | null }
  | { readonly kind: "read"; readonly key: string };

/** The value that was read or written. Null means that the setting is not set. */
export type RegisterResponse = string | null;

export type RegisterOperation = Operation<RegisterCall, RegisterResponse>;

export const registerModel: Model<string | null, RegisterCall, RegisterResponse> = {
  initial: null,
  step(state, call, response) {
    if (call.kind === "write") return call.value;
    return response === undefined || response === state ? state : undefined;
  },
  keyOf: (state) => JSON.stringify(state),
};
