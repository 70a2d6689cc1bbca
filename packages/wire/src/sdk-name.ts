/** The `clientSoftwareName` with which a client asks for Sordini's private fields and APIs. */
export const sdkSoftwareName = "sordini-js";
