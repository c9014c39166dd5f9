import { BlockList, isIP } from "node:net";

const familyOf = (address: string) => (isIP(address) === 6 ? "ipv6" : "ipv4");

/**
 * Returns the visitor's IP address. Each proxy appends its caller to `X-Forwarded-For`, so the
 * header is read from the right, and only while the sender is trusted. A visitor can write anything
 * further left.
 *
 * @param trustedProxies Addresses and CIDR ranges, separated by commas.
 */
export function findVisitorAddress(sourceIp: string, forwardedFor: string | undefined, trustedProxies: string): string {
  if (trustedProxies === "" || forwardedFor === undefined) return sourceIp;
  const trusted = new BlockList();
  for (const range of trustedProxies.split(",")) {
    const [address = "", bits] = range.trim().split("/");
    if (bits === undefined) trusted.addAddress(address, familyOf(address));
    else trusted.addSubnet(address, Number(bits), familyOf(address));
  }
  let sender = sourceIp;
  for (const hop of forwardedFor.split(",").map(withoutPort).toReversed()) {
    if (!trusted.check(sender, familyOf(sender)) || isIP(hop) === 0) break;
    sender = hop;
  }
  return sender;
}

/** Some proxies write `192.0.2.1:5000` or `[2001:db8::1]:5000`. */
const withoutPort = (hop: string): string => hop.trim().replace(/^(?:\[(.+)\]|([\d.]+))(?::\d+)?$/u, "$1$2");
