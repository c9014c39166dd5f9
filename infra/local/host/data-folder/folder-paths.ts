import { existsSync, realpathSync } from "node:fs";
import systemPaths, { basename, dirname, join, resolve } from "node:path";

/** The way from a folder to a path, with `/` as the separator on every system. */
export const portablePath = (folder: string, path: string, paths: typeof systemPaths = systemPaths): string =>
  paths.relative(folder, path).replaceAll(paths.sep, "/");

/** Whether a path is the folder itself or lies below it. */
export function isInside(folder: string, path: string, paths: typeof systemPaths = systemPaths): boolean {
  const way = portablePath(folder, path, paths);
  // On Windows, the way to another drive is an absolute path.
  return way.split("/")[0] !== ".." && !paths.isAbsolute(way);
}

/** Resolves the symbolic links in a path whose end may not exist yet. */
export function resolveLinks(path: string): string {
  const absolute = resolve(path);
  if (existsSync(absolute)) return realpathSync(absolute);
  return dirname(absolute) === absolute ? absolute : join(resolveLinks(dirname(absolute)), basename(absolute));
}
