// The server's side of OAUTHBEARER (RFC 7628), for tokens that are JWTs (KIP-255, KIP-768).

import type { Clock } from "@sordini/base";
import { type JWTPayload, jwtVerify, UnsecuredJWT } from "jose";
import { KeySet, type KeySetPorts } from "./key-set.ts";
import { foreignAuthorizationId, type Outcome, refused, type Step } from "./mechanism.ts";
import type { TokenSettings } from "./settings.ts";
import { unescapeName } from "./text.ts";

/** Only public-key signatures are valid, so neither `none` nor an HMAC of a public key passes. */
const algorithms = [
  ...["RS", "PS", "ES"].flatMap((family) => [256, 384, 512].map((bits) => `${family}${bits}`)),
  "EdDSA",
  "Ed25519",
];

/** Loads the provider's keys and returns the mechanism's first step. Throws SaslConfigError. */
export async function oauthBearerMechanism(
  settings: TokenSettings,
  ports: KeySetPorts,
): Promise<Step> {
  const keySet = settings.keySet && (await KeySet.open(settings.keySet, ports));
  return async (message) => {
    const first = parseClientFirst(message);
    if (first === null) return refused(null, "The OAUTHBEARER message is malformed");
    const outcome = await verify(first.token, { settings, keySet, clock: ports.clock });
    if (outcome.kind !== "accepted") return outcome;
    const isOwnId = first.authorizationId === "" || first.authorizationId === outcome.user;
    return isOwnId ? outcome : foreignAuthorizationId(outcome.user);
  };
}

/** The message is a GS2 header and `key=value` pairs. Extensions (KIP-342) are ignored. */
function parseClientFirst(message: string) {
  if (!message.endsWith("\x01\x01")) return null;
  const [gs2Header = "", ...pairs] = message.slice(0, -2).split("\x01");
  const header = /^[ny],(?:a=([^,]*))?,$/.exec(gs2Header);
  const [auth = "", secondAuth] = pairs.filter((pair) => pair.startsWith("auth="));
  const token = /^auth=bearer +(\S+)$/i.exec(auth)?.[1];
  if (header === null || token === undefined || secondAuth !== undefined) return null;
  const authorizationId = unescapeName(header[1] ?? "");
  return authorizationId === null ? null : { authorizationId, token };
}

interface Verifier {
  readonly settings: TokenSettings;
  readonly keySet: KeySet | null;
  readonly clock: Clock;
}

async function verify(token: string, { settings, keySet, clock }: Verifier): Promise<Outcome> {
  const { issuer, audiences, subjectClaim, clockSkewSeconds, scope } = settings;
  let claims: JWTPayload;
  try {
    const checks = {
      ...(issuer === null ? {} : { issuer }),
      ...(audiences.length === 0 ? {} : { audience: [...audiences] }),
      requiredClaims: ["exp"],
      clockTolerance: clockSkewSeconds,
      currentDate: new Date(clock.wallMs()),
    };
    const verified =
      keySet === null
        ? UnsecuredJWT.decode(token, checks)
        : await jwtVerify(token, keySet.keyFor, { ...checks, algorithms });
    claims = verified.payload;
  } catch (error) {
    return invalidToken((error as Error).message);
  }
  if (scope !== undefined) {
    const granted = [claims[scope.claim]].flat();
    const missing = scope.required.find((each) => !granted.includes(each));
    if (missing !== undefined) return invalidToken(`The token lacks the scope "${missing}"`);
  }
  const user = claims[subjectClaim];
  // JSON can express half of a surrogate pair, which no status message or log can encode.
  if (typeof user !== "string" || user.trim() === "" || !user.isWellFormed()) {
    return invalidToken(`The claim "${subjectClaim}" is not a name`);
  }
  // A token that is valid only thanks to the allowed skew lasts until the skew has passed.
  const remainingMs = (claims.exp ?? 0) * 1_000 - clock.wallMs();
  const validForMs = remainingMs > 0 ? remainingMs : remainingMs + clockSkewSeconds * 1_000;
  return { kind: "accepted", message: "", user, proof: { kind: "token", validForMs } };
}

function invalidToken(detail: string): Outcome {
  const errorChallenge = '{"status":"invalid_token"}';
  return { ...refused(null, "The token is invalid or has expired"), detail, errorChallenge };
}
