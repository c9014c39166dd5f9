import type { ServerResponse } from "node:http";
import type { Socket } from "node:net";

/** How much the gateway buffers for all clients together. */
export type BufferLimits = {
  readonly requestBytes: number;
  /** Responses that slow clients have not read yet. */
  readonly unsentBytes: number;
};

const defaultLimits: BufferLimits = { requestBytes: 48_000_000, unsentBytes: 24_000_000 };

export const largeBodyBytes = 100_000;

/** Large bodies get only this share of the budget, so that uploads leave room for ballots. */
const largeBodyShare = 2 / 3;

/** What a chunk costs besides its content. It matters for a body that arrives byte by byte. */
const chunkOverheadBytes = 200;

/** A client that reads nothing of its response for this long is disconnected. */
const stalledResponseMs = 30_000;

/** The memory of one request's body. Disposing gives it back. */
export type BodyReservation = Disposable & {
  /** Reserves a chunk that has arrived. If there is no room, gives back everything and returns false. */
  readonly add: (bytes: number) => boolean;
};

type BufferBudget = {
  readonly reserveBody: () => BodyReservation;
  /** Counts what is left of a response that has been written. */
  readonly trackUnsent: (response: ServerResponse, socket: Socket) => void;
  readonly hasRoomForResponse: () => boolean;
};

/** Counts bytes as they arrive, so that a client cannot reserve memory by announcing a length. */
export function createBufferBudget(overrides: Partial<BufferLimits> = {}): BufferBudget {
  const { requestBytes, unsentBytes } = { ...defaultLimits, ...overrides };
  let usedBytes = 0;
  // Polled, because a pipelined response emits no event when its connection closes.
  const unsent = new Map<ServerResponse, Socket>();

  return {
    reserveBody: () => {
      let ownBytes = 0;
      const release = () => {
        usedBytes -= ownBytes;
        ownBytes = 0;
      };
      return {
        add: (bytes) => {
          ownBytes += bytes + chunkOverheadBytes;
          usedBytes += bytes + chunkOverheadBytes;
          const fits = usedBytes <= requestBytes * (ownBytes < largeBodyBytes ? 1 : largeBodyShare);
          if (!fits) release();
          return fits;
        },
        [Symbol.dispose]: release,
      };
    },
    trackUnsent: (response, socket) => {
      if (response.writableLength === 0) return;
      unsent.set(response, socket);
      response.setTimeout(stalledResponseMs);
    },
    hasRoomForResponse: () => {
      let total = 0;
      for (const [response, socket] of unsent) {
        if (response.writableFinished || socket.destroyed) unsent.delete(response);
        else total += response.writableLength;
      }
      return total <= unsentBytes;
    },
  };
}
