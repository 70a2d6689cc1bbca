import { type Image, imageToRecords } from "@sordini/metadata";

/** Images are immutable, so each one is serialized only once. */
const texts = new WeakMap<Image, string>();

/** Returns true if two images have the same content. */
export function isSameImage(a: Image, b: Image): boolean {
  return a === b || textOf(a) === textOf(b);
}

function textOf(image: Image): string {
  let text = texts.get(image);
  if (text === undefined) {
    text = JSON.stringify(imageToRecords(image));
    texts.set(image, text);
  }
  return text;
}
