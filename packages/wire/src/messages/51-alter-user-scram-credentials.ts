import { api } from "../api.ts";
import { array, bytes, int8, int16, int32, privateField, string } from "../schema.ts";

export const alterUserScramCredentials = api({
  key: 51,
  name: "AlterUserScramCredentials",
  versions: [0, 0],
  flexibleSince: 0,
  request: {
    deletions: array({ name: string(), mechanism: int8() }),
    upsertions: array({
      name: string(),
      mechanism: int8(),
      iterations: int32(),
      salt: bytes(),
      saltedPassword: bytes(),
    }),
    /**
     * Replaces all credentials of a user at once, or deletes the user if there are none. Unlike a
     * salted password, the keys are not enough to log in.
     */
    replacements: privateField(
      1,
      array({
        name: string(),
        credentials: array({
          mechanism: int8(),
          iterations: int32(),
          salt: bytes(),
          storedKey: bytes(),
          serverKey: bytes(),
        }),
      }),
    ),
  },
  response: {
    throttleTimeMs: int32({ default: 0 }),
    results: array({
      user: string(),
      errorCode: int16(),
      errorMessage: string({ nullable: true, default: null }),
    }),
  },
});
