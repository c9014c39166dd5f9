import type { IncomingMessage, RequestListener } from "node:http";
import { BlockList, isIP } from "node:net";
import { networkInterfaces } from "node:os";

/** Tells whether the server's internet line is down, from the only outside host that it knows: its mail server. */
export type LineWatch = {
  /** Greets the mail server. */
  readonly probe: () => Promise<void>;
  /** Takes the line to be up without asking, while no vote needs it. */
  readonly assumeUp: () => void;
  /** Notes a request from outside, and returns whether that ends an outage. */
  readonly noteVisitor: () => boolean;
  /** The last moment at which the line was up, if it is down now. */
  readonly downSince: () => number | undefined;
};

export function createLineWatch(isMailServerAnswering: () => Promise<boolean>, now: () => number): LineWatch {
  // After a visitor has proved the line, a silent mail server starts no further outage until it has answered again.
  let state: "down" | "only-mail-down" | "up" = "up";
  let upAt = now();

  return {
    probe: async () => {
      if (await isMailServerAnswering()) state = "up";
      else if (state === "up") state = "down";
      if (state !== "down") upAt = now();
    },
    assumeUp: () => {
      state = "up";
      upAt = now();
    },
    noteVisitor: () => {
      const wasDown = state === "down";
      if (wasDown) state = "only-mail-down";
      upAt = now();
      return wasDown;
    },
    downSince: () => (state === "down" ? upAt : undefined),
  };
}

/** Loopback, private, shared and link-local addresses: the office reaches its server without the line. */
const localNetworks = new BlockList();
for (const [network, prefix] of [
  ["127.0.0.0", 8],
  ["10.0.0.0", 8],
  ["100.64.0.0", 10],
  ["172.16.0.0", 12],
  ["192.168.0.0", 16],
  ["169.254.0.0", 16],
  ["::1", 128],
  ["fc00::", 7],
  ["fe80::", 10],
] as const) {
  localNetworks.addSubnet(network, prefix, isIP(network) === 4 ? "ipv4" : "ipv6");
}

/** DHCPv6 gives an interface the prefix 128, although its neighbours share the first 64 bits. */
const maxIpv6Prefix = 64;

/** The networks of the server's own interfaces. They are read each time, because a provider may change the prefix. */
function readOwnNetworks(readInterfaces: typeof networkInterfaces): BlockList {
  const networks = new BlockList();
  for (const { address, family, cidr, internal } of Object.values(readInterfaces()).flatMap((all) => all ?? [])) {
    // Widened to 64 bits, the loopback address would cover every IPv4 address in its IPv6 form.
    if (internal || cidr === null) continue;
    const prefix = Number(cidr.split("/")[1]);
    if (family === "IPv4") networks.addSubnet(address, prefix, "ipv4");
    else networks.addSubnet(address, Math.min(prefix, maxIpv6Prefix), "ipv6");
  }
  return networks;
}

/** The proxy in front of the server appends the address that connected to it. */
export function isFromOutside(
  { headers, socket }: Pick<IncomingMessage, "headers" | "socket">,
  readInterfaces: typeof networkInterfaces = networkInterfaces,
): boolean {
  const forwarded = headers["x-forwarded-for"]?.toString().split(",").at(-1);
  const address = (forwarded ?? socket.remoteAddress ?? "").trim();
  if (isIP(address) === 0) return false;

  const family = isIP(address) === 4 ? "ipv4" : "ipv6";
  return !localNetworks.check(address, family) && !readOwnNetworks(readInterfaces).check(address, family);
}

/** Serves a visitor after `noteVisitor`, so that the first voter after an outage finds her vote extended. */
export const withVisitorNote =
  (noteVisitor: () => Promise<void>, listener: RequestListener): RequestListener =>
  (request, response) => {
    const serve = () => {
      listener(request, response);
    };
    if (isFromOutside(request)) void noteVisitor().then(serve);
    else serve();
  };
