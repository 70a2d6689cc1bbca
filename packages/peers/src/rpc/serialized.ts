/**
 * Copies a serializer's result into a new Buffer. The result may be an EncodedMessage, which is
 * assembled only now.
 */
export function bytesOf(serialized: Buffer): Buffer {
  const bytes = Buffer.alloc(serialized.length);
  serialized.copy(bytes);
  return bytes;
}
