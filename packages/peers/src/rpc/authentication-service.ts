import { sordini } from "./messages.ts";
import { bidi, codec, path, request, response } from "./method-parts.ts";

const { AuthenticateRequest, AuthenticateResponse } = sordini.security.v1;

/** The message of the ILLEGAL_SASL_STATE with which a listener without SASL refuses a login. */
export const saslUnusedMessage = "This listener does not use SASL";

/** Logs a connection in with SASL. Every listener serves it. */
export const authenticationService = {
  authenticate: {
    ...bidi,
    ...path("sordini.security.v1.AuthenticationService/Authenticate"),
    ...request(codec(AuthenticateRequest)),
    ...response(codec(AuthenticateResponse)),
  },
} as const;
