import { createRequire } from "node:module";
import { delimiter, dirname, join } from "node:path";
import { pathToFileURL } from "node:url";
import { scriptPath } from "../installation.ts";
import { runChild } from "../signals.ts";
import type { Command } from "./commands.ts";

const requiredNodeMajor = 24;
const require = createRequire(import.meta.url);

/** Runs a command's script in a Node 24 process and resolves to its exit code. */
export const runCommand = (command: Command, args: readonly string[]): Promise<number> => {
  const node = findNode();
  const preload = pathToFileURL(scriptPath("infra/cli/stop-with-launcher")).href;
  // npx puts `cdk` on the path, but a global installation or a direct call does not.
  const path = [dirname(node), process.env["PATH"], findBinFolder("aws-cdk")];
  return runChild(
    node,
    [...command.nodeOptions, "--import", preload, scriptPath(command.script), ...args],
    { ...process.env, PATH: path.filter(Boolean).join(delimiter) },
  );
};

/**
 * Prefers the pinned Node of the optional dependency. Unlike the `node` package, it needs no
 * install script, which npm may block.
 */
const findNode = (): string => {
  const pinned = findBinFolder(`node-${process.platform}-${process.arch}`);
  if (pinned !== undefined) return join(pinned, "node");
  if (Number.parseInt(process.versions.node, 10) >= requiredNodeMajor) return process.execPath;
  throw new Error(
    `Node ${requiredNodeMajor} is needed and this is ${process.version}: upgrade Node or, on Linux x86-64, install again with optional dependencies`,
  );
};

const findBinFolder = (packageName: string): string | undefined => {
  try {
    return join(dirname(require.resolve(`${packageName}/package.json`)), "bin");
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "MODULE_NOT_FOUND") {
      return undefined;
    }
    throw error;
  }
};
