import { once } from "node:events";
import { connect } from "node:net";
import { onTestFinished } from "vitest";

/**
 * Opens a raw TCP connection to the store and writes `text`. `received` returns the response so
 * far.
 */
export const openRawConnection = async (url: string, text: string) => {
  const socket = connect(Number(new URL(url).port), "127.0.0.1");
  let received = "";
  socket.setEncoding("latin1").on("data", (piece) => (received += String(piece)));
  socket.on("error", () => undefined);
  onTestFinished(() => void socket.destroy());
  await once(socket, "connect");
  socket.write(text);
  const closed = once(socket, "close");
  const send = (chunk: string) =>
    new Promise<void>((resolve, reject) => {
      socket.write(chunk, (error) => {
        if (error) reject(error);
        else resolve();
      });
    });
  return { socket, closed, send, received: () => received };
};
