import { exitUnlessRunnable, parseArguments } from "#infra/cli/parse-arguments.ts";
import { commandLine } from "../installation.ts";

/**
 * Returns the arguments of a command's script. Exits instead if they ask for the help or the version, or hold an
 * unknown flag. Each script calls this before it writes anything.
 */
export const readArguments = (name: string): readonly string[] =>
  exitUnlessRunnable(parseArguments([name, ...process.argv.slice(2)], commandLine)).args;
