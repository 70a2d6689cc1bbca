/** Closes the connection of a request, for errors that the Kafka protocol cannot report. */
export class ClosingError extends Error {
  override readonly name = "ClosingError";
}
