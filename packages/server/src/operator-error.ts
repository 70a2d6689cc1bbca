import { ConfigError } from "./config/given-settings.ts";
import { PropertiesError } from "./config/properties.ts";
import { ServerError } from "./server-error.ts";

/** Returns whether an operator can fix the error by following its message. Any other is a bug. */
export function isOperatorError(error: unknown): error is Error {
  return (
    error instanceof ConfigError || error instanceof PropertiesError || error instanceof ServerError
  );
}
