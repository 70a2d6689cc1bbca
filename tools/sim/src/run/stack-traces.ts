/**
 * Keeps the frames of errors out of dead letters until the result is disposed. They hold the path
 * of the checkout, so a seed would give other bytes on another machine. `describeError` takes only
 * frames that are indented with spaces, as V8 does it. With a tab, people can still read them.
 */
export function hideFramesFromClients(): Disposable {
  const format = Reflect.get(Error, "prepareStackTrace");
  Error.prepareStackTrace = (error, frames) =>
    String(format(error, frames)).replaceAll("\n    at ", "\n\tat ");
  return { [Symbol.dispose]: () => void (Error.prepareStackTrace = format) };
}
