/** The maximum length of a config key. Suggesting similar names takes quadratic time (B23). */
export const configKeyLengthMax = 100;
/** The maximum size of a config value in UTF-8. Kafka stores this size in 16 bits. */
export const configValueBytesMax = 32_767;
/** The upper bound for `max.message.bytes`. A batch must fit into one message between brokers. */
export const recordBatchBytesMax = 128 << 20;
/** The maximum size of a cluster id in UTF-8. It must fit into the sector with the Raft vote. */
export const clusterIdBytesMax = 255;
