/** The highest id and the highest version. Clients store them in 32 bits. */
export const int32Max = 0x7fff_ffff;

/** The longest name of a subject or a reference. It fits a topic name plus a record name. */
export const nameLengthMax = 512;

/** The most versions of one subject. Their tombstones must fit in one batch. */
export const versionsPerSubjectMax = 10_000;

/** The most schemas that one schema may reference, directly or indirectly. */
export const dependenciesMax = 500;

/** The longest chain of references. */
export const referenceDepthMax = 32;

/** The estimated memory of a version or a setting with its index entries, without its strings. */
export const entryOverheadBytes = 2048;

/** The most characters in one list of schemas or subjects. */
export const listedSchemasLengthMax = 8 * 1024 * 1024;

/** What a version or a reference counts towards that limit, in addition to its strings. */
export const listedEntryLength = 100;
