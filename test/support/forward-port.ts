import { once } from "node:events";
import { type AddressInfo, connect, createServer, type Socket } from "node:net";
import { pipeline } from "node:stream";

/** Forwards a free port of 127.0.0.1 to a host, as `ssh -L` does. */
export async function forwardPort(hostUrl: string): Promise<{ readonly url: string } & AsyncDisposable> {
  const sockets = new Set<Socket>();
  const server = createServer((socket) => {
    sockets.add(socket);
    const upstream = connect(Number(new URL(hostUrl).port), "127.0.0.1");
    // A browser ends idle connections as it likes, which is no failure.
    pipeline(socket, upstream, socket, () => sockets.delete(socket));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");

  return {
    url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    [Symbol.asyncDispose]: async () => {
      for (const socket of sockets) socket.destroy();
      await once(server.close(), "close");
    },
  };
}
