import { api } from "../api.ts";
import { bytes, firstPrivateNumber, int32, string } from "../schema.ts";

/** Runs a method that only Sordini has. "@sordini/model/calls" lists them. */
export const callApi = api({
  key: firstPrivateNumber,
  name: "Call",
  versions: [0, 0],
  flexibleSince: 0,
  request: { name: string(), timeoutMs: int32(), json: bytes() },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    /** The codes of the schema registry do not fit into 16 bits. */
    errorCode: int32(),
    errorMessage: string({ nullable: true, default: null }),
    /** It is empty after an error. */
    json: bytes(),
  },
});
