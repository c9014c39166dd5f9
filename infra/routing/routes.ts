import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { FunctionSpec } from "#functions/manifest.ts";

/** One method and path of the website, and the file that handles it. */
export type Route = {
  readonly key: string;
  readonly method: string;
  readonly path: string;
  readonly file: string;
};

/** Expands a function's manifest routes to one route per method. */
export const expandRoutes = ({ routes = {} }: FunctionSpec): readonly Route[] =>
  Object.entries(routes).flatMap(([routeSpec, file]) => {
    const [methods = "", path = ""] = routeSpec.split(" ");
    return methods.split("|").map((method) => ({ key: `${method} ${path}`, method, path, file }));
  });

/**
 * Returns the file to bundle a function from. For a queue consumer or a set of pages, it first
 * generates a wrapper in `folder` that unwraps the SQS record or dispatches on the path.
 *
 * The first page of a function loads with it, and brings the platform and the clients that the
 * pages share. Every other page loads at its first request.
 */
export function prepareEntryFile(root: string, folder: string, name: string, spec: FunctionSpec): string {
  if (spec.entry !== undefined) {
    const entry = join(root, spec.entry);
    return typeof spec.on === "object" && "event" in spec.on ? writeQueueWrapper(entry, folder, name) : entry;
  }
  const routes = expandRoutes(spec);
  const quote = (file: string) => JSON.stringify(join(root, file));
  const mainFile = routes[0]?.file ?? "";
  const pages = routes.map(({ method, path, file }) => {
    const handler = file === mainFile ? "main" : `async (...call) => (await import(${quote(file)})).handler(...call)`;
    return `{ method: "${method}", path: ${JSON.stringify(path)}, handler: ${handler} }`;
  });
  const wrapperPath = join(folder, `${name}.js`);
  writeFileSync(
    wrapperPath,
    [
      `import { handler as main } from ${quote(mainFile)};`,
      `import { createDispatcher } from ${quote("infra/routing/dispatch.ts")};`,
      `export const handler = createDispatcher([${pages.join(", ")}]);`,
    ].join("\n"),
  );
  return wrapperPath;
}

/** Wraps an event as the single-record SQS batch that a queue consumer receives. */
export const toSqsEvent = (event: object): object => ({
  Records: [{ body: JSON.stringify(event) }],
});

function writeQueueWrapper(entry: string, folder: string, name: string): string {
  const wrapperPath = join(folder, `${name}.js`);
  writeFileSync(
    wrapperPath,
    [
      `import { handler as hear } from ${JSON.stringify(entry)};`,
      "export const handler = ({ Records: [{ body }] }, context) => hear(JSON.parse(body), context);",
    ].join("\n"),
  );
  return wrapperPath;
}
