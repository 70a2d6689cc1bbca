/** A problem that stops the server and that an operator can fix. It is printed without a stack. */
export class ServerError extends Error {
  override readonly name = "ServerError";
}
