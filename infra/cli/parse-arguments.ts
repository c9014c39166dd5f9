import { writeSync } from "node:fs";
import { productVersion } from "#infra/program/product-version.ts";
import { commands, type Command } from "./commands.ts";

/** The parsed command line: run a command, print the help or version, or reject the arguments. */
export type CliAction =
  | { readonly kind: "run"; readonly command: Command; readonly args: readonly string[] }
  | { readonly kind: "help"; readonly text: string }
  | { readonly kind: "version" }
  | { readonly kind: "refuse"; readonly reason: string };

/**
 * Picks the subcommand, and checks the names of its flags. The command validates their values and its other arguments.
 * `spell` gives what the user types before a command's arguments.
 */
export function parseArguments(
  argv: readonly string[],
  spell: (command: string) => string = (command) => `npx suy-ton ${command}`,
): CliAction {
  // "--" is needed after `npm run <script>`, so people type it here too.
  const [name = "start", ...args] = argv.filter((arg) => arg !== "--");
  if (name === "help" && args.length > 0) return parseArguments([...args, "--help"], spell);
  if (name === "help" || isHelpFlag(name)) return { kind: "help", text: generalHelp() };
  if (isVersionFlag(name)) return { kind: "version" };

  const command = commands.find((candidate) => candidate.name === name);
  if (!command) {
    const what = name.startsWith("-") ? "option" : "command";
    const reason = `there is no ${what} ${JSON.stringify(name)}; "npx suy-ton --help" lists the ${what}s`;
    return { kind: "refuse", reason };
  }
  if (args.some(isHelpFlag)) return { kind: "help", text: commandHelp(command, spell(name)) };
  if (args.some(isVersionFlag)) return { kind: "version" };
  if (command.synopsis === "" && args.length > 0) {
    const reason = `${name} takes no arguments; "${spell(name)} --help" lists its variables`;
    return { kind: "refuse", reason };
  }
  const unknownFlag = args.find((arg) => arg.startsWith("-") && !isFlagOf(command, arg));
  if (unknownFlag !== undefined) {
    const reason = `${name} has no option ${JSON.stringify(unknownFlag)}; see "${spell(name)} --help"`;
    return { kind: "refuse", reason };
  }
  return { kind: "run", command, args };
}

/** Returns a command that may run. For any other action, prints the answer and exits. */
export function exitUnlessRunnable(action: CliAction): Extract<CliAction, { kind: "run" }> {
  if (action.kind === "run") return action;
  // Written synchronously, because `process.exit` drops what a pipe has not yet taken.
  if (action.kind === "refuse") writeSync(process.stderr.fd, `suy-ton: ${action.reason}\n`);
  else writeSync(process.stdout.fd, `${action.kind === "help" ? action.text : productVersion}\n`);
  return process.exit(action.kind === "refuse" ? 2 : 0);
}

// A value may be attached to its flag, as in `-cdomain=x` and `--scale=2`.
const isFlagOf = ({ flags = [] }: Command, arg: string) =>
  flags.some((flag) => arg === flag || arg.startsWith(flag.startsWith("--") ? `${flag}=` : flag));
const isHelpFlag = (arg: string) => arg === "--help" || arg === "-h";
const isVersionFlag = (arg: string) => arg === "--version" || arg === "-v";

const generalHelp = () => `Usage: npx suy-ton [command]

Carries an award nomination through the Vietnam Cooperative Alliance.
Data goes to .local and results to out, both in the current folder.

Commands:
${commands.map(({ name, summary }) => `  ${name.padEnd(9)}${summary}`).join("\n")}

Options:
  -h, --help     Show this help, or that of a command
  -v, --version  Show the version`;

const commandHelp = ({ synopsis, summary, details }: Command, line: string) =>
  `${`Usage: ${line} ${synopsis}`.trimEnd()}\n\n${summary}.\n${details}`;
