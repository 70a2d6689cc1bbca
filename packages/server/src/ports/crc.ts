import { crc32c as portable, type Crc32c } from "@sordini/base";
import { crc32c as native } from "@node-rs/crc32";

// A native call costs about as much as checksumming 200 bytes in JavaScript (docs/adr/0004).
const nativeBytesMin = 256;

export const systemCrc32c: Crc32c = (bytes, seed = 0) =>
  bytes.length < nativeBytesMin ? portable(bytes, seed) : native(bytes, seed);
