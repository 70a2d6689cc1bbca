import { TextError } from "@sordini/platform/text";
import { ConfigError } from "./given-settings.ts";
import { PropertiesError } from "./properties.ts";
import { ServerError } from "./server-error.ts";

/** Returns whether an operator can fix the error by following its message. Any other is a bug. */
export function isOperatorError(error: unknown): error is Error {
  const kinds = [ConfigError, PropertiesError, ServerError, TextError];
  return kinds.some((kind) => error instanceof kind);
}
