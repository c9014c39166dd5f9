import { once } from "node:events";
import { isIP } from "node:net";
import { setTimeout as pause } from "node:timers/promises";
import { connect } from "node:tls";
import { describeError } from "#infra/local/errors.ts";

const httpsPort = 443;
const retryMs = 1000;

/**
 * Tries TLS with the site's name and port until the time is up. Resolves to undefined after a handshake, and otherwise
 * to the last failure. It connects to loopback, because many routers do not lead a machine back to its public address.
 */
export async function awaitHandshake(site: URL, timeoutMs: number): Promise<string | undefined> {
  const deadline = AbortSignal.timeout(timeoutMs);
  let failure = "no answer";
  while (!deadline.aborted) {
    try {
      await shakeHands(site, deadline);
      return undefined;
    } catch (error) {
      if (error instanceof Error && error.name === "AbortError") break;
      failure = describeError(error).trim();
    }
    await pause(Math.min(retryMs, timeoutMs));
  }
  return failure;
}

async function shakeHands({ hostname, port }: URL, signal: AbortSignal): Promise<void> {
  // RFC 6066 allows no IP address as a server name.
  const isAddress = hostname.startsWith("[") || isIP(hostname) !== 0;
  const socket = connect({
    host: "127.0.0.1",
    port: port === "" ? httpsPort : Number(port),
    ...(!isAddress && { servername: hostname }),
    // An office may use Caddy's own authority, which Node does not trust. Nothing is sent over this connection.
    rejectUnauthorized: false,
  });
  try {
    await once(socket, "secureConnect", { signal });
  } finally {
    socket.destroy();
  }
}
