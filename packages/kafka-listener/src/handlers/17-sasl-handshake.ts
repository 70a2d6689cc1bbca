import { errorCode } from "@sordini/base";
import { apis } from "@sordini/wire";
import { handler } from "./handler.ts";

/**
 * SaslHandshake v0-1 selects the mechanism of a login, or of a re-authentication (KIP-368). After
 * v0 the client sends its SASL messages as raw frames, and after v1 in SaslAuthenticate requests.
 * An error closes the connection, except on a listener without SASL.
 */
export const saslHandshake = handler({
  api: apis.saslHandshake,
  versions: [0, 1],
  isPublic: true,
  operations: [],
  handle({ mechanism }, { login, version, onceSent }) {
    const { session } = login;
    const mechanisms = session?.mechanisms ?? [];
    if (session === null) {
      return Promise.resolve({ errorCode: errorCode("ILLEGAL_SASL_STATE"), mechanisms });
    }
    const refusal = session.handshake(mechanism);
    if (refusal !== null) {
      onceSent(() => login.close(refusal.message));
      return Promise.resolve({ errorCode: errorCode(refusal.error), mechanisms });
    }
    if (version === 0) login.expectRawMessages();
    return Promise.resolve({ errorCode: 0, mechanisms });
  },
});
