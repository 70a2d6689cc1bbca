import type { Duplex } from "node:stream";
import { sdkSoftwareName } from "@sordini/wire/sdk-name";

// A client cannot tell a refusal from a restart if its connection is only closed. A node or our SDK
// therefore gets a few bytes that its transport cannot parse, which lets it report its mistake
// instead of retrying. Other clients are disconnected without a response.

/** Closes a plaintext connection to a TLS listener. Its first bytes must be unread. */
export function refusePlaintext(stream: Duplex): void {
  const firstBytes = stream.read() as Buffer | null;
  const isHttp2 = firstBytes?.toString("latin1", 0, 4) === "PRI ";
  const isSdk = firstBytes?.includes(sdkSoftwareName) === true;
  closeWith(stream, isHttp2 || isSdk ? tlsAlerts : null);
}

/** Closes a TLS connection to a plaintext listener. */
export function refuseTls(stream: Duplex, clientHello: Buffer): void {
  const offersHttp2 = clientHello.includes("\u0002h2"); // This is its entry in the ALPN list.
  closeWith(stream, offersHttp2 ? Buffer.from("This listener does not use TLS\n") : null);
}

/**
 * These are the alerts `unexpected_message` and `close_notify` (RFC 8446, section 6). One alone
 * would be shorter than the frame header that an HTTP/2 client waits for.
 */
const tlsAlerts = Buffer.from(["1503030002020a", "15030300020100"].join(""), "hex");

function closeWith(stream: Duplex, response: Buffer | null): void {
  if (response === null) stream.destroy();
  else stream.end(response, () => stream.destroy());
}
