import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { quoteForShell } from "#infra/installation.ts";
import { aReadyAccount } from "../fake-account.ts";
import { applyTemplate } from "./apply-template.ts";
import { startImitation } from "./start-imitation.ts";

// Serves the imitation until it is stopped, and prints the variables that lead to it. See test/rehearsal/README.md.

const aws = aReadyAccount();

const [assembly] = process.argv.slice(2);
if (assembly !== undefined) {
  const names = globSync("*.template.json", { cwd: assembly });
  const files = Object.fromEntries(names.map((name) => [name, readFileSync(join(assembly, name), "utf8")]));
  for (const stackName of ["suy-ton-mail", "suy-ton"]) applyTemplate(aws, stackName, files);
  for (const identity of Object.values(aws.identities)) identity.verified = true;
}

const { env } = await startImitation(() => aws);
for (const [name, value] of Object.entries(env)) process.stdout.write(`export ${name}=${quoteForShell(value)}\n`);
