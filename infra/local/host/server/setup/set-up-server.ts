import { StartFailure } from "#infra/local/errors.ts";
import { readPort } from "../../settings.ts";
import { readServerSettings } from "../server-settings.ts";
import { checkCertificate } from "./check-certificate.ts";
import { describePlannedFile, indent, installFile, planFile, type PlannedFile } from "./install-files.ts";
import { assertProgramsInstalled, type Machine, paths, runOrThrow } from "./machine.ts";
import { sendTestEmail } from "./mail-server.ts";
import { tryNightlyJob } from "./nightly-job.ts";
import { collectSettings } from "./questions.ts";
import { renderNightlyJob, renderServerFiles } from "./render-files.ts";
import { appendSettings, formatSettings, readSettingsFile, type Settings } from "./settings-file.ts";
import { createUser, reloadCaddy, startService } from "./start-service.ts";
import { describeEarlierSystem, findSystemState, type Operator, type SystemState } from "./system-state.ts";
import { askYesOrNo } from "./terminal.ts";

type Plan = {
  readonly state: SystemState;
  /** The saved settings and the added ones. */
  readonly settings: Settings;
  readonly added: Settings;
  readonly files: readonly PlannedFile[];
  /** Only live data has one, because a backup of older data would replace a newer backup. */
  readonly job: PlannedFile | undefined;
};

/** Returns what is left for the operator to do. Every step can be repeated. */
export async function setUpServer(machine: Machine, operator: Operator): Promise<string[]> {
  assertProgramsInstalled(machine);
  const plan = await makePlan(machine, operator);

  machine.print(describePlan(plan));
  if (operator.terminal && !(await askYesOrNo(operator.terminal, "Continue?")))
    throw new StartFailure("nothing was changed");

  const todos = await prepareMachine(machine, plan);
  if (plan.state === "lost") return [...todos, adviseRestore(machine, plan.settings)];
  if (plan.state === "moved") return [...todos, movedAdvice];

  const mailTodos = await sendTestEmail(machine, plan.settings);
  if (plan.state === "new" && mailTodos.length > 0) {
    machine.print("The server was not started, because nobody can sign in without email.");
    return [...todos, ...mailTodos];
  }

  const serverTodos = await startServer(machine, plan);
  if (!plan.job) return [...todos, ...mailTodos, ...serverTodos, heldAdvice];

  const jobTodos = await startNightlyJob(machine, plan.job, plan.settings);
  const certificateTodos = await checkCertificate(machine, plan.settings);
  return [...todos, ...mailTodos, ...serverTodos, ...jobTodos, ...certificateTodos];
}

async function makePlan(machine: Machine, operator: Operator): Promise<Plan> {
  const saved = readSettingsFile(machine);
  const state = await findSystemState(machine, saved, operator);
  const added = await collectSettings(machine, saved, { terminal: operator.terminal, isNew: state === "new" });
  const settings = { ...saved, ...added };
  // Also refuses the settings that no question covers.
  readServerSettings(settings);

  const files = await Promise.all(renderServerFiles(settings).map((file) => planFile(machine, file)));
  const job = state === "new" || state === "live" ? await planFile(machine, renderNightlyJob(settings)) : undefined;
  return { state, settings, added, files, job };
}

const lastStepByState: Readonly<Record<SystemState, string>> = {
  new: "Send a test email, start a new and empty system, save its SYSTEM_ID, run the nightly job once, and check HTTPS.",
  live: "Send a test email, start or restart the server, save SYSTEM_ID if it is missing, run the nightly job once, and check HTTPS.",
  held: "Send a test email, start the server without going live, and save SYSTEM_ID if it is missing.",
  lost: "Start nothing, because this machine has no data.",
  moved: "Start nothing, because the service is disabled.",
};

function describePlan({ state, added, files, job }: Plan): string {
  const { SMTP_URL } = added;
  const lines = formatSettings({ ...added, ...(SMTP_URL && { SMTP_URL: SMTP_URL.replace(/:[^:]*@/u, ":***@") }) });
  const steps = [
    `Create the user suy-ton and ${paths.home}, unless they exist.`,
    ...[...files, ...(job ? [job] : [])].map(describePlannedFile),
    ...(lines.length > 0 ? [`Add to ${paths.settings}:\n${indent(lines.join("\n"))}\n`] : []),
    lastStepByState[state],
  ];
  return `\nSetup will do this:\n\n* ${steps.join("\n* ")}\n`;
}

async function prepareMachine(machine: Machine, { added, files }: Plan): Promise<string[]> {
  // First, so that no failure loses the answers.
  appendSettings(machine, added);
  await createUser(machine);
  const todos = await Promise.all(files.map((file) => installFile(machine, file)));
  await runOrThrow(machine, "systemctl", "daemon-reload");
  return todos.flat();
}

async function startServer(machine: Machine, { state, settings, files }: Plan): Promise<string[]> {
  const id = await startService(machine, readPort(settings));
  // systemd reads the file before each start, so this needs no restart.
  if (!settings["SYSTEM_ID"]) appendSettings(machine, { SYSTEM_ID: id });

  machine.print(`System ${id} is running. Check that ${settings["PUBLIC_URL"]} opens on another device.`);
  if (state === "new") {
    machine.print(`The first administrator's sign-in link goes to ${settings["ADMIN_EMAIL"]}.`);
    machine.print(
      `If that address is wrong, correct the line ADMIN_EMAIL in ${paths.settings} now, and run setup again.`,
    );
    machine.print("The alarm StartedEmpty is expected this once.");
  }
  machine.print(`Keep a copy of ${paths.settings} outside this machine, because no backup holds it.`);

  const isCaddyfileReady = files.some(({ path, action }) => path === paths.caddyfile && action !== "advise");
  return isCaddyfileReady ? reloadCaddy(machine) : [];
}

/** The job is installed even if its trial fails, so that it tries again each night. */
async function startNightlyJob(machine: Machine, job: PlannedFile, settings: Settings): Promise<string[]> {
  const todos = await installFile(machine, job);
  await runOrThrow(machine, "systemctl", "enable", "--now", "cron");
  // The operator's own job may use other folders, and a trial of ours would turn on an alarm that hers never clears.
  return job.action === "advise" ? todos : tryNightlyJob(machine, settings);
}

function adviseRestore(machine: Machine, settings: Settings): string {
  const advice = `${paths.data} has no data, so the server was not started. Connect its disk, or restore a backup by "Recover" in /opt/suy-ton/node_modules/suy-ton/infra/local/host/server/README.md.`;
  const evidence = describeEarlierSystem(machine, settings);
  return evidence === undefined
    ? `${advice} Only if this system has never been used, run "sudo suy-ton setup --new".`
    : `${advice} The system is not new, because ${evidence}.`;
}

const movedAdvice =
  'This machine has data, but its service is disabled, as after a move. Two servers of one system would both send emails and number decisions. Only if no other machine runs this system, run "sudo systemctl enable suy-ton".';

const heldAdvice =
  'The data is restored or copied, so it sends no email, and setup has installed no nightly job. On a test machine, stop here. Otherwise stop the original server, and run "sudo suy-ton go-live".';
