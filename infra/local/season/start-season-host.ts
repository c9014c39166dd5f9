import { fork, type ChildProcess } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync } from "node:fs";
import * as z from "zod";
import { scriptPath } from "../../installation.ts";
import { StartFailure } from "../reason-of.ts";

/** A host in a process of its own, on which a season is played. */
type SeasonHost = AsyncDisposable & {
  readonly url: string;
  readonly count: () => Promise<HostCount>;
  /** The most memory that host and database ever held, each at its own height. */
  readonly peakMegabytes: () => number;
  /** Rejects when the host ends by itself. */
  readonly fallen: Promise<never>;
};

/** Where and when a host of a season begins. */
type SeasonHostOptions = { readonly dataDir: string; readonly clockStart: string };

/** What the host is held to; the young generation is larger than `npm start`'s, for speed. */
const memory = ["--max-old-space-size=512", "--max-semi-space-size=16"];

/** Starts the host and waits until it is ready; disposing of it stops all that it started. */
export const startSeasonHost = async ({
  dataDir,
  clockStart,
}: SeasonHostOptions): Promise<SeasonHost> => {
  const child = fork(
    scriptPath("infra/local/season/season-host"),
    [dataDir, clockStart],
    // In a group of its own: Ctrl-C reaches the player, who stops the host when the play is left.
    { execArgv: memory, detached: true, stdio: ["ignore", "inherit", "inherit", "ipc"] },
  );
  const exited = once(child, "exit");
  const fallen = Promise.withResolvers<never>();
  fallen.promise.catch(() => undefined);
  child.on("message", (message) => {
    const told = Telling.parse(message);
    if (told.tell === "fell") fallen.reject(new StartFailure(told.why));
  });
  child.on("exit", () => {
    fallen.reject(new StartFailure("the host of the season ended"));
  });
  const stop = async () => {
    if (child.connected) child.disconnect();
    await exited;
  };

  try {
    const ready = await Promise.race([heard(child, "ready"), fallen.promise]);
    return {
      url: ready.url,
      count: async () => {
        const counted = heard(child, "counted");
        child.send({ ask: "count" });
        return (await Promise.race([counted, fallen.promise])).count;
      },
      peakMegabytes: () => peakMegabytes(child.pid ?? 0),
      fallen: fallen.promise,
      [Symbol.asyncDispose]: stop,
    };
  } catch (error) {
    await stop();
    throw error;
  }
};

const heard = <Kind extends Telling["tell"]>(child: ChildProcess, kind: Kind) =>
  new Promise<Extract<Telling, { tell: Kind }>>((resolve) => {
    const listen = (message: unknown) => {
      const told = Telling.parse(message);
      if (!isOf(told, kind)) return;
      child.off("message", listen);
      resolve(told);
    };
    child.on("message", listen);
  });

const isOf = <Kind extends Telling["tell"]>(
  told: Telling,
  kind: Kind,
): told is Extract<Telling, { tell: Kind }> => told.tell === kind;

/** What the host of a season is asked by whoever plays it. */
export const Asking = z.object({ ask: z.literal("count") });

/** What went through a host while a season was played. */
export const HostCount = z.object({
  mails: z.int(),
  stateTransitions: z.int(),
  tableRequests: z.int(),
  executions: z.int(),
  /** Executions that ended otherwise than they should. */
  failed: z.int(),
});
export type HostCount = z.infer<typeof HostCount>;

/** What the host of a season tells: that it is ready, what it counted, or why it cannot go on. */
export const Telling = z.discriminatedUnion("tell", [
  z.object({ tell: z.literal("ready"), url: z.string() }),
  z.object({ tell: z.literal("counted"), count: HostCount }),
  z.object({ tell: z.literal("fell"), why: z.string() }),
]);
export type Telling = z.infer<typeof Telling>;

/** The greatest resident memory of a process and those that it started, each at its own height. */
const peakMegabytes = (pid: number): number => {
  const family = [pid, ...childrenOf(pid)];
  return family.reduce((sum, one) => sum + kilobytesOf(one), 0) / 1024;
};

const childrenOf = (parent: number): number[] =>
  readdirSync("/proc")
    .filter((name) => /^\d+$/.test(name))
    .map(Number)
    .filter((pid) => {
      // The command in brackets may hold anything; the state and the parent stand behind it.
      const [, , ppid] = /\) (\S) (\d+)/.exec(read(`/proc/${pid}/stat`)) ?? [];
      return Number(ppid) === parent;
    });

const kilobytesOf = (pid: number): number =>
  Number(/^VmHWM:\s+(\d+) kB/m.exec(read(`/proc/${pid}/status`))?.[1] ?? 0);

/** Processes end at any time. */
const read = (path: string): string => {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
};
