import { appendFileSync, mkdirSync, renameSync, statSync } from "node:fs";
import { dirname } from "node:path";

/** A JSON Lines log with one rotated copy, so it uses about twice its size limit at most. */
export type LogFile = {
  readonly write: (line: Readonly<Record<string, unknown>>) => void;
  /** Writes the buffered lines. */
  readonly flush: () => void;
};

const maxLogBytes = 8_000_000;
const flushDelayMs = 250;

/** Opens a buffered log file. Write errors go to `onError`. */
export const openLogFile = (path: string, onError: (error: unknown) => void): LogFile => {
  mkdirSync(dirname(path), { recursive: true });
  let buffered = "";
  let timer: NodeJS.Timeout | undefined;
  let size = statSync(path, { throwIfNoEntry: false })?.size ?? 0;

  const flush = () => {
    clearTimeout(timer);
    timer = undefined;
    if (buffered === "") return;
    const text = buffered;
    buffered = "";
    try {
      if (size > maxLogBytes) {
        renameSync(path, `${path}.old`);
        size = 0;
      }
      appendFileSync(path, text);
      size += Buffer.byteLength(text);
    } catch (error) {
      onError(error);
    }
  };

  return {
    write: (line) => {
      buffered += `${JSON.stringify(line)}\n`;
      timer ??= setTimeout(flush, flushDelayMs).unref();
    },
    flush,
  };
};
