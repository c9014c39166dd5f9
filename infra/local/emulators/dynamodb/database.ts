import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { readdir, readFile, readlink } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";

/** The database process, whichever of them lives now. */
export type Database = {
  /** The living process; waits while a crashed one is replaced. */
  readonly current: () => Promise<Child>;
  readonly living: () => Child | undefined;
  /** The last process there was. */
  readonly pid: () => number;
  readonly stop: () => Promise<void>;
};

/** Runs the database and starts it again whenever it ends without being asked to. */
export const runDatabase = async (binary: string, file: string): Promise<Database> => {
  let stopping = false;
  let latest = await startChild(binary, file);
  let living: Child | undefined = latest;
  let current = Promise.resolve(latest);

  const replace = async (): Promise<Child> => {
    while (!stopping) {
      try {
        return await startChild(binary, file);
      } catch (error) {
        console.error("the embedded database does not start again, trying once more", error);
        await pause(1_000, undefined, { ref: false });
      }
    }
    throw new Error("the embedded database was stopped");
  };
  const watch = (child: Child) => {
    latest = child;
    living = child;
    child.process.once("exit", (code) => {
      living = undefined;
      if (stopping) return;
      // Ctrl-C reaches it as well as the host, which still needs it to finish what is under way.
      if (code !== 0)
        console.error(`the embedded database (process ${child.pid}) ended; starting it again`);
      current = replace();
      current.then(watch, () => undefined);
    });
  };
  const endWithHost = () => latest.process.kill("SIGKILL");

  watch(latest);
  process.once("exit", endWithHost);
  return {
    current: () => current,
    living: () => living,
    pid: () => latest.pid,
    stop: async () => {
      stopping = true;
      const child = await current.then(({ process }) => process).catch(() => undefined);
      process.off("exit", endWithHost);
      if (!child || !living) return;
      const ended = once(child, "exit");
      child.kill("SIGTERM");
      const timer = setTimeout(() => child.kill("SIGKILL"), 3_000);
      await ended;
      clearTimeout(timer);
    },
  };
};

/** Path of the embedded database's program, or an error that says what to do without it. */
export const databaseBinary = (
  platform: string = process.platform,
  arch = process.arch,
): string => {
  const packageName = `@dynoxide/${platform}-${arch}`;
  const folder = platform === "linux" && folderOf(packageName);
  if (folder) return join(folder, "dynoxide");
  throw new Error(
    `There is no embedded database for this machine (${packageName} is not installed). ` +
      "Start any DynamoDB, DynamoDB Local for instance, and set AWS_ENDPOINT_URL_DYNAMODB to its address.",
  );
};

const folderOf = (packageName: string) => {
  try {
    return dirname(createRequire(import.meta.url).resolve(`${packageName}/package.json`));
  } catch {
    return undefined;
  }
};

/** A database process that answers requests on its port. */
type Child = { readonly pid: number; readonly port: number; readonly process: ChildProcess };

/** Starts the database on a file and waits until it listens; says what it said if it will not. */
const startChild = async (binary: string, file: string): Promise<Child> => {
  const child = spawn(binary, ["serve", "--port", "0", "--db-path", file], {
    stdio: ["ignore", "ignore", "pipe"],
    // One worker thread takes about a fifth less CPU per request than one for each core.
    env: {
      ...process.env,
      TOKIO_WORKER_THREADS: "1",
    },
  });
  await listensOrFails(child, file);
  if (child.pid === undefined) throw new Error("the database has no process id");
  return { pid: child.pid, port: await listeningPort(child.pid), process: child };
};

const listensOrFails = (child: ChildProcess, file: string) =>
  new Promise<void>((resolve, reject) => {
    let said = "";
    child.stderr?.setEncoding("utf8").on("data", (text: string) => {
      said = (said + text).slice(-2_000);
      if (said.includes("listening on")) resolve();
    });
    child.once("error", reject);
    child.once("exit", () => {
      reject(new Error(`The embedded database did not start on ${file}: ${said.trim()}`));
    });
  });

const listens = "0A";

/** The TCP port that a process listens on, from the kernel: it cannot be another's port by mistake. */
const listeningPort = async (pid: number): Promise<number> => {
  const descriptors = await readdir(`/proc/${pid}/fd`);
  const links = await Promise.all(
    descriptors.map((descriptor) => readlink(`/proc/${pid}/fd/${descriptor}`).catch(() => "")),
  );
  const sockets = await readFile(`/proc/${pid}/net/tcp`, "utf8");
  for (const line of sockets.split("\n").slice(1)) {
    const [, local = "", , state, , , , , , inode] = line.trim().split(/\s+/);
    if (state === listens && links.includes(`socket:[${inode}]`)) {
      return Number.parseInt(local.split(":")[1] ?? "", 16);
    }
  }
  throw new Error(`process ${pid} listens on no port`);
};
