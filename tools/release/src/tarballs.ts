import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { npmCommand } from "@sordini/platform";
import { buildProduct } from "./build.ts";
import { type Product, products } from "./products.ts";

/** A packed package, as `npm publish` would upload it. */
export interface Tarball {
  readonly product: Product;
  readonly path: string;
  readonly bytes: number;
  readonly unpackedBytes: number;
  readonly files: readonly string[];
}

interface PackReport {
  readonly filename: string;
  readonly size: number;
  readonly unpackedSize: number;
  readonly files: readonly { readonly path: string }[];
}

/** Builds each product into a subdirectory of `output`, and packs it into `output`. */
export async function buildTarballs(output: string): Promise<Tarball[]> {
  for (const product of products) await buildProduct(product, join(output, product.directory));
  const args = ["pack", "--json", ...products.map(({ directory }) => `./${directory}`)];
  const json = execFileSync(...npmCommand(args), { cwd: output, encoding: "utf8" });
  const reports = Object.values(JSON.parse(json) as Record<string, PackReport>);
  return reports.map(({ filename, size, unpackedSize, files }, index) => ({
    product: products[index] as Product,
    path: join(output, filename),
    bytes: size,
    unpackedBytes: unpackedSize,
    files: files.map(({ path }) => path),
  }));
}
