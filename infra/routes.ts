import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { FunctionSpec } from "../functions/manifest.ts";

/** One method and path of the website, and the file that handles it. */
export type Route = {
  readonly key: string;
  readonly method: string;
  readonly path: string;
  readonly file: string;
};

/**
 * Expands a function's manifest routes to HTTP API routes. Pages that an email may link to also get
 * HEAD, because mail scanners treat a 404 for HEAD as a dead link. Forms use one ANY route to stay
 * under 500 resources per stack; the request parser rejects methods other than GET, HEAD and POST.
 */
export const expandRoutes = ({ routes = {} }: FunctionSpec): readonly Route[] =>
  Object.entries(routes).flatMap(([routeSpec, file]) => {
    const [methods = "", path = ""] = routeSpec.split(" ");
    return routeMethods(methods, path).map((method) => ({
      key: `${method} ${path}`,
      method,
      path,
      file,
    }));
  });

const routeMethods = (methods: string, path: string): readonly string[] => {
  if (methods === "GET|POST") return ["ANY"];
  return methods === "GET" && !notLinkedFromEmail.test(path) ? ["GET", "HEAD"] : [methods];
};

/** Dossier files, sheets, the submission letter and the old sign-in callback: no email links to them. */
const notLinkedFromEmail = /\{file\}$|\.xlsx$|\/submission-letter(\.pdf)?$|^\/sign-in\/callback$/;

/**
 * Returns the file to bundle a function from. For a queue consumer or a set of pages, it first
 * generates a wrapper in `folder` that unwraps the SQS record or dispatches on `routeKey`.
 */
export const prepareEntryFile = (
  root: string,
  folder: string,
  name: string,
  spec: FunctionSpec,
): string => {
  if (spec.entry !== undefined) {
    const entry = join(root, spec.entry);
    return typeof spec.on === "object" && "event" in spec.on
      ? writeQueueWrapper(entry, folder, name)
      : entry;
  }
  const routes = expandRoutes(spec);
  const files = [...new Set(routes.map(({ file }) => file))];
  const pages = routes.map(({ key, file }) => `${JSON.stringify(key)}: page${files.indexOf(file)}`);
  const wrapperPath = join(folder, `${name}.js`);
  writeFileSync(
    wrapperPath,
    [
      ...files.map((file, index) => {
        const from = JSON.stringify(join(root, file));
        return `import { handler as page${index} } from ${from};`;
      }),
      `const pages = { ${pages.join(", ")} };`,
      "export const handler = (event, context) => pages[event.routeKey](event, context);",
    ].join("\n"),
  );
  return wrapperPath;
};

/** Wraps an event as the single-record SQS batch that a queue consumer receives. */
export const toSqsEvent = (event: object): object => ({
  Records: [{ body: JSON.stringify(event) }],
});

const writeQueueWrapper = (entry: string, folder: string, name: string): string => {
  const wrapperPath = join(folder, `${name}.js`);
  writeFileSync(
    wrapperPath,
    [
      `import { handler as hear } from ${JSON.stringify(entry)};`,
      "export const handler = ({ Records: [{ body }] }, context) => hear(JSON.parse(body), context);",
    ].join("\n"),
  );
  return wrapperPath;
};
