/** The maximum length of a config key. Suggesting similar names takes quadratic time (B23). */
export const configKeyLengthMax = 100;
/** The maximum size of a cluster id in UTF-8. It must fit into the sector with the Raft vote. */
export const clusterIdBytesMax = 255;
