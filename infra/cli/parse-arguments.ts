import { commands, type Command } from "./commands.ts";

/** The parsed command line: run a command, print the help or version, or reject the arguments. */
export type CliAction =
  | { readonly kind: "run"; readonly command: Command; readonly args: readonly string[] }
  | { readonly kind: "help"; readonly text: string }
  | { readonly kind: "version" }
  | { readonly kind: "refuse"; readonly reason: string };

/** Picks the subcommand. A command that takes arguments validates them itself. */
export const parseArguments = (argv: readonly string[]): CliAction => {
  // "--" is needed after `npm run <script>`, so people type it here too.
  const [name = "start", ...args] = argv.filter((arg) => arg !== "--");
  if (name === "help" && args.length > 0) return parseArguments([...args, "--help"]);
  if (name === "help" || isHelpFlag(name)) return { kind: "help", text: generalHelp() };
  if (isVersionFlag(name)) return { kind: "version" };

  const command = commands.find((candidate) => candidate.name === name);
  if (!command) {
    const what = name.startsWith("-") ? "option" : "command";
    const reason = `there is no ${what} ${JSON.stringify(name)}; "npx suy-ton --help" lists the ${what}s`;
    return { kind: "refuse", reason };
  }
  if (args.some(isHelpFlag)) return { kind: "help", text: commandHelp(command) };
  if (args.some(isVersionFlag)) return { kind: "version" };
  if (command.synopsis === "" && args.length > 0) {
    const reason = `${name} takes no arguments; "npx suy-ton ${name} --help" lists its variables`;
    return { kind: "refuse", reason };
  }
  return { kind: "run", command, args };
};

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

const commandHelp = ({ name, synopsis, summary, details }: Command) =>
  `${`Usage: npx suy-ton ${name} ${synopsis}`.trimEnd()}\n\n${summary}.\n${details}`;
