import { execFile } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { serverDataFolder } from "#infra/installation.ts";
import { StartFailure } from "#infra/local/errors.ts";
import { awaitHandshake } from "./await-handshake.ts";

/** The machine that is being set up. */
export type Machine = {
  /** The folder that stands for `/`. */
  readonly root: string;
  /** `output` is stdout followed by stderr. Never rejects. */
  readonly run: (program: string, ...args: string[]) => Promise<{ readonly isOk: boolean; readonly output: string }>;
  readonly awaitHandshake: typeof awaitHandshake;
  readonly print: (text: string) => void;
};

/** The templates and the manual name the same paths. */
export const paths = {
  program: "/opt/suy-ton/node_modules/.bin/suy-ton",
  settings: "/etc/suy-ton.env",
  service: "/etc/systemd/system/suy-ton.service",
  wrapper: "/usr/local/bin/suy-ton",
  caddyfile: "/etc/caddy/Caddyfile",
  job: "/etc/cron.d/suy-ton",
  home: "/var/lib/suy-ton",
  data: serverDataFolder,
  backup: "/var/lib/suy-ton/backup",
} as const;

/** The nightly job's `PATH`. A Node in somebody's home folder is of no use to it, or to the service. */
const programFolders = ["/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin"];

export const thisMachine: Machine = {
  root: "/",
  run: (program, ...args) =>
    new Promise((resolve) => {
      // As bare as cron's, so that the tested copy cannot depend on the operator's SSH agent.
      const env = { PATH: programFolders.join(":"), HOME: "/root", LANG: "C.UTF-8" };
      execFile(program, args, { env }, (error, stdout, stderr) => {
        resolve({ isOk: !error, output: (stdout + stderr).trim() || (error?.message ?? "") });
      });
    }),
  awaitHandshake,
  print: console.log,
};

export async function runOrThrow(machine: Machine, program: string, ...args: string[]): Promise<void> {
  const { isOk, output } = await machine.run(program, ...args);
  if (isOk) return;
  throw new StartFailure(`"${[program, ...args].join(" ")}" failed. Correct this, and run setup again:\n${output}`);
}

const remedyByProgram = {
  node: "install Node 26 for all users",
  systemctl: "use Debian or Ubuntu with systemd",
  useradd: "sudo apt install passwd",
  runuser: "sudo apt install util-linux",
  caddy: "sudo apt install caddy",
  cron: "sudo apt install cron",
  rsync: "sudo apt install rsync",
};

export function assertProgramsInstalled({ root }: Machine): void {
  const missing = Object.entries(remedyByProgram)
    .filter(([name]) => !programFolders.some((folder) => existsSync(join(root, folder, name))))
    .map(([name, remedy]) => `${name}: ${remedy}`);
  if (!existsSync(join(root, paths.program)))
    missing.push(`${paths.program}: sudo npm install --engine-strict --prefix /opt/suy-ton /path/to/suy-ton.tgz`);

  if (missing.length === 0) return;
  throw new StartFailure(["nothing was changed, because these programs are missing:", ...missing].join("\n  "));
}
