import { failure, isFailure } from "@sordini/base";
import { apis } from "@sordini/wire";
import { outcomeOf } from "../translate/outcome.ts";
import { handler } from "./handler.ts";

/**
 * SaslAuthenticate v0-2 carries one message of a login. Since v1 the last response says when the
 * login expires (KIP-368). An error closes the connection, except on a listener without SASL.
 */
export const saslAuthenticate = handler({
  api: apis.saslAuthenticate,
  versions: [0, 2],
  isPublic: true,
  operations: [],
  async handle({ authBytes }, { login, onceSent }) {
    if (login.session === null) return { ...outcomeOf(saslUnused), authBytes: noBytes };
    const reply = await login.session.authenticate(authBytes);
    if (!isFailure(reply)) {
      return { ...outcomeOf(reply), authBytes: reply.message, sessionLifetimeMs: reply.lifetimeMs };
    }
    onceSent(() => login.close(reply.message));
    return { ...outcomeOf(reply), authBytes: noBytes };
  },
});

const noBytes = new Uint8Array(0);
const saslUnused = failure("ILLEGAL_SASL_STATE", "This listener does not use SASL");
