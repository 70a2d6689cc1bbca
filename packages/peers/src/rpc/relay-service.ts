import { relayedBytesMax } from "./limits.ts";
import { sordini } from "./messages.ts";
import { bidi, codec, path, request, response } from "./method-parts.ts";

const peer = sordini.peer.v1;

/** The stream that carries a Kafka connection on behalf of a user. */
export const relayService = {
  relay: {
    ...bidi,
    ...path("sordini.peer.v1.RelayService/Relay"),
    ...request(codec(peer.RelayRequest)),
    ...response(codec(peer.RelayResponse)),
  },
} as const;

/** Writes bytes to either end of a relay stream, and calls `onSent` after the last of them. */
export function writeRelayed(
  stream: { write(message: { data: Uint8Array }, onSent?: () => void): unknown },
  bytes: Uint8Array,
  onSent?: () => void,
): void {
  let rest = bytes;
  for (; rest.length > relayedBytesMax; rest = rest.subarray(relayedBytesMax)) {
    stream.write({ data: rest.subarray(0, relayedBytesMax) });
  }
  stream.write({ data: rest }, onSent);
}
