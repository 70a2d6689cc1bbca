import { api } from "../api.ts";
import { array, bytes, int16, int32, int64, string } from "../schema.ts";

const principal = { principalType: string(), principalName: string() };

export const describeDelegationToken = api({
  key: 41,
  name: "DescribeDelegationToken",
  versions: [1, 3],
  flexibleSince: 2,
  request: { owners: array(principal, { nullable: true }) },
  response: {
    errorCode: int16(),
    tokens: array({
      ...principal,
      tokenRequesterPrincipalType: string({ since: 3 }),
      tokenRequesterPrincipalName: string({ since: 3 }),
      issueTimestamp: int64(),
      expiryTimestamp: int64(),
      maxTimestamp: int64(),
      tokenId: string(),
      hmac: bytes(),
      renewers: array(principal),
    }),
    throttleTimeMs: int32({ default: 0 }),
  },
});
