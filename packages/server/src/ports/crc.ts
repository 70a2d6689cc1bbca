export { systemCrc32c } from "@sordini/compression/crc";
