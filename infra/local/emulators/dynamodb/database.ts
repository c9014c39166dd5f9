import { spawn, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { readdir, readFile, readlink } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

/** A handle on the supervised dynoxide process, which is replaced when it crashes. */
export type DatabaseSupervisor = {
  /** The running process. Waits while a crashed one is being replaced. */
  readonly current: () => Promise<DatabaseProcess>;
  readonly running: () => DatabaseProcess | undefined;
  /** The id of the most recently started process. */
  readonly pid: () => number;
  readonly stop: () => Promise<void>;
};

/** Starts the dynoxide database process and restarts it whenever it exits unexpectedly. */
export const superviseDatabase = async (
  binary: string,
  file: string,
): Promise<DatabaseSupervisor> => {
  let stopping = false;
  let latest = await startChild(binary, file);
  let running: DatabaseProcess | undefined = latest;
  let current = Promise.resolve(latest);

  const replace = async (): Promise<DatabaseProcess> => {
    while (!stopping) {
      try {
        return await startChild(binary, file);
      } catch (error) {
        console.error("the embedded database failed to restart; retrying", error);
        await sleep(1_000, undefined, { ref: false });
      }
    }
    throw new Error("the embedded database was stopped");
  };
  const watch = (child: DatabaseProcess) => {
    latest = child;
    running = child;
    child.process.once("exit", (code) => {
      running = undefined;
      if (stopping) return;
      // Ctrl-C also reaches the database, which the host still needs to finish in-flight work.
      if (code !== 0)
        console.error(`the embedded database (process ${child.pid}) ended; starting it again`);
      current = replace();
      current.then(watch, () => undefined);
    });
  };
  const killOnHostExit = () => latest.process.kill("SIGKILL");

  watch(latest);
  process.once("exit", killOnHostExit);
  return {
    current: () => current,
    running: () => running,
    pid: () => latest.pid,
    stop: async () => {
      stopping = true;
      const child = await current.then(({ process }) => process).catch(() => undefined);
      process.off("exit", killOnHostExit);
      if (!child || !running) return;
      const ended = once(child, "exit");
      child.kill("SIGTERM");
      const timer = setTimeout(() => child.kill("SIGKILL"), 3_000);
      await ended;
      clearTimeout(timer);
    },
  };
};

/**
 * Returns the path of the dynoxide binary. On an unsupported platform, throws an error that
 * explains the alternative.
 */
export const findDatabaseBinary = (
  platform: string = process.platform,
  arch = process.arch,
): string => {
  const packageName = `@dynoxide/${platform}-${arch}`;
  const folder = platform === "linux" && findPackageFolder(packageName);
  if (folder) return join(folder, "dynoxide");
  throw new Error(
    `There is no embedded database for this machine (${packageName} is not installed). ` +
      "Start any DynamoDB, DynamoDB Local for instance, and set AWS_ENDPOINT_URL_DYNAMODB to its address.",
  );
};

const findPackageFolder = (packageName: string) => {
  try {
    return dirname(createRequire(import.meta.url).resolve(`${packageName}/package.json`));
  } catch {
    return undefined;
  }
};

/** A database process and the port it listens on. */
type DatabaseProcess = {
  readonly pid: number;
  readonly port: number;
  readonly process: ChildProcess;
};

/**
 * Starts the database on a file and waits until it listens. On failure, the error includes its
 * stderr.
 */
const startChild = async (binary: string, file: string): Promise<DatabaseProcess> => {
  const child = spawn(binary, ["serve", "--port", "0", "--db-path", file], {
    stdio: ["ignore", "ignore", "pipe"],
    // One worker thread takes about a fifth less CPU per request than one for each core.
    env: {
      ...process.env,
      TOKIO_WORKER_THREADS: "1",
    },
  });
  await waitUntilListening(child, file);
  if (child.pid === undefined) throw new Error("the database has no process id");
  return { pid: child.pid, port: await findListeningPort(child.pid), process: child };
};

const waitUntilListening = (child: ChildProcess, file: string) =>
  new Promise<void>((resolve, reject) => {
    let stderrTail = "";
    child.stderr?.setEncoding("utf8").on("data", (text: string) => {
      stderrTail = (stderrTail + text).slice(-2_000);
      if (stderrTail.includes("listening on")) resolve();
    });
    child.once("error", reject);
    child.once("exit", () => {
      reject(new Error(`The embedded database did not start on ${file}: ${stderrTail.trim()}`));
    });
  });

const tcpListenState = "0A";

/**
 * Finds a process's listening TCP port through /proc, which cannot return another process's port.
 */
const findListeningPort = async (pid: number): Promise<number> => {
  const descriptors = await readdir(`/proc/${pid}/fd`);
  const links = await Promise.all(
    descriptors.map((descriptor) => readlink(`/proc/${pid}/fd/${descriptor}`).catch(() => "")),
  );
  const sockets = await readFile(`/proc/${pid}/net/tcp`, "utf8");
  for (const line of sockets.split("\n").slice(1)) {
    const [, local = "", , state, , , , , , inode] = line.trim().split(/\s+/);
    if (state === tcpListenState && links.includes(`socket:[${inode}]`)) {
      return Number.parseInt(local.split(":")[1] ?? "", 16);
    }
  }
  throw new Error(`process ${pid} listens on no port`);
};
