import { parseArgs } from "node:util";
import { commandLine, scriptPath } from "../installation.ts";
import { runChild } from "../signals.ts";
import { findIdentity } from "./find-identity.ts";
import { lookAhead, type ToDo } from "./look-ahead.ts";
import { checkSettings, givenSettings, type Settings } from "./settings.ts";

/*
 * `npm run deploy -- -c domain=suyton.example -c alarmEmail=…`: a look at the account, which says at once all
 * that is missing; then the domain of the mails, and the rest once SES has found its records in the DNS.
 */

const say = (...lines: readonly string[]) => {
  process.stderr.write(lines.map((line) => `${line}\n`).join(""));
};

const stop = (...lines: readonly string[]): never => {
  say(...lines);
  process.exit(1);
};

/** The settings that are given as `-c name=value`. */
const parseContext = (): ReadonlyMap<string, string> => {
  try {
    const { values } = parseArgs({
      options: { context: { type: "string", short: "c", multiple: true, default: [] } },
    });
    return new Map(
      values.context.map((pair): [string, string] => {
        const [name = "", ...value] = pair.split("=");
        return [name, value.join("=")];
      }),
    );
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    return stop(`suy-ton: ${reason}; usage: ${commandLine("deploy")} -c name=value ...`);
  }
};
const context = parseContext();

/** Given to the CDK explicitly, because the folder of an installation has no cdk.json. */
const appCommand = `node "${scriptPath("infra/aws/app")}"`;

const written = ({ what, command }: ToDo): string[] => [
  `- ${what}`,
  ...(command === undefined ? [] : [`  ${command}`]),
];

const deploy = async (
  stack: string,
  settings: Settings,
  more: Readonly<Record<string, string>> = {},
) => {
  const pairs = Object.entries({ ...settings, ...more }).flatMap(([name, value]) => [
    "-c",
    `${name}=${value}`,
  ]);
  const args = ["deploy", stack, "--exclusively", "--app", appCommand, ...pairs];
  const status = await runChild("cdk", args);
  if (status !== 0) {
    stop(`Cannot deploy: ${stack} was not made; see above, then run this again.`);
  }
};

const given = givenSettings((name) => context.get(name), process.env);
const checked = checkSettings(given);
const { domain } = given;
const { toDo, stands } = await lookAhead(typeof domain === "string" ? domain : undefined);
const blocking = toDo.filter(({ stops }) => stops);
const advice = toDo.filter(({ stops }) => !stops);
if (advice.length > 0) say("Can be done now or later:", ...advice.flatMap(written));
const settings =
  "settings" in checked && blocking.length === 0
    ? checked.settings
    : stop(
        "Cannot deploy yet. Do this, then run it again:",
        ...("problems" in checked ? checked.problems : []).map(
          (one) => `- ${one}: give it as -c name=value after "${commandLine("deploy")}".`,
        ),
        ...blocking.flatMap(written),
      );

await deploy("suy-ton-mail", settings);
const identity = await findIdentity(settings.domain);
if (identity?.maySend !== true) {
  stop(
    `Enter these records in the DNS of ${settings.domain}; once SES has found them, run this again:`,
    ...(identity?.records ?? []),
  );
}
// What failed at the first attempt must go away again; only what stands is protected.
if (!stands) await deploy("suy-ton", settings, { first: "yes" });
await deploy("suy-ton", settings);
