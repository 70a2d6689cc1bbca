/** Characters of a configuration's key: no known one is longer, and help costs its square (B23). */
export const configKeyLengthMax = 100;
/** Bytes of a configuration's value in UTF-8: as in Kafka, where its size has 16 bits. */
export const configValueBytesMax = 32_767;
/** Largest record batch that a topic or a server may be set to take: what one message carries. */
export const recordBatchBytesMax = 128 << 20;
/** Bytes of a cluster id in UTF-8. It must fit into the one disk sector that holds a Raft vote. */
export const clusterIdBytesMax = 255;
