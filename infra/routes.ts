import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { FunctionSpec } from "../functions/manifest.ts";

/** One method and path of the website, and the file that answers it. */
export type Route = {
  readonly key: string;
  readonly method: string;
  readonly path: string;
  readonly file: string;
};

/**
 * The routes of a Lambda. A mail scanner that gets 404 for HEAD calls a link dead, so HEAD is served
 * wherever a mail may lead. Forms are one route for all methods, since a stack holds 500 resources; whoever reads
 * the request refuses those that are none of the three.
 */
export const routesOf = ({ routes = {} }: FunctionSpec): readonly Route[] =>
  Object.entries(routes).flatMap(([written, file]) => {
    const [methods = "", path = ""] = written.split(" ");
    return servedBy(methods, path).map((method) => ({
      key: `${method} ${path}`,
      method,
      path,
      file,
    }));
  });

const servedBy = (methods: string, path: string): readonly string[] => {
  if (methods === "GET|POST") return ["ANY"];
  return methods === "GET" && !onlyFromPages.test(path) ? ["GET", "HEAD"] : [methods];
};

/** Dossier files, sheets, the submission letter and the old sign-in callback: no email links to them. */
const onlyFromPages = /\{file\}$|\.xlsx$|\/submission-letter(\.pdf)?$|^\/sign-in\/callback$/;

/**
 * The file that a Lambda is bundled from: its own, or one written into a folder that takes an event out of
 * its queue, or that joins the pages. The gateway has found the route and read the path already; its
 * `routeKey` says which page it is.
 */
export const entryOf = (root: string, folder: string, name: string, spec: FunctionSpec): string => {
  if (spec.entry !== undefined) {
    const own = join(root, spec.entry);
    return typeof spec.on === "object" && "event" in spec.on ? hearing(own, folder, name) : own;
  }
  const routes = routesOf(spec);
  const files = [...new Set(routes.map(({ file }) => file))];
  const pages = routes.map(({ key, file }) => `${JSON.stringify(key)}: page${files.indexOf(file)}`);
  const written = join(folder, `${name}.js`);
  writeFileSync(
    written,
    [
      ...files.map((file, at) => {
        const from = JSON.stringify(join(root, file));
        return `import { handler as page${at} } from ${from};`;
      }),
      `const pages = { ${pages.join(", ")} };`,
      "export const handler = (event, context) => pages[event.routeKey](event, context);",
    ].join("\n"),
  );
  return written;
};

/** What the queue of a function brings it: one event at a time, as a text. */
export const queued = (event: object): object => ({ Records: [{ body: JSON.stringify(event) }] });

const hearing = (own: string, folder: string, name: string): string => {
  const written = join(folder, `${name}.js`);
  writeFileSync(
    written,
    [
      `import { handler as hear } from ${JSON.stringify(own)};`,
      "export const handler = ({ Records: [{ body }] }, context) => hear(JSON.parse(body), context);",
    ].join("\n"),
  );
  return written;
};
