import { appendFileSync, mkdirSync, renameSync, statSync } from "node:fs";
import { dirname } from "node:path";

/** A JSON Lines log with one rotated copy, so it uses about twice its size limit at most. */
export type LogFile = {
  readonly write: (line: Readonly<Record<string, unknown>>) => void;
  /** Writes the buffered lines. */
  readonly flush: () => void;
  /** Flushes, and ignores later lines: the folder may be gone or belong to another host. */
  readonly close: () => void;
};

const maxLogBytes = 8_000_000;
const flushDelayMs = 250;

/** Opens a buffered log file. Write errors go to `onError`. */
export function openLogFile(path: string, onError: (error: unknown) => void): LogFile {
  mkdirSync(dirname(path), { recursive: true });
  let buffered = "";
  let isClosed = false;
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
      if (isClosed) return;
      buffered += `${JSON.stringify(line)}\n`;
      timer ??= setTimeout(flush, flushDelayMs).unref();
    },
    flush,
    close: () => {
      flush();
      isClosed = true;
    },
  };
}
