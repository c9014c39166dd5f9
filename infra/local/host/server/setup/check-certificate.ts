import { readPublicUrl } from "../server-settings.ts";
import { type Machine, paths } from "./machine.ts";
import type { Settings } from "./settings-file.ts";

/** Caddy asks for a certificate in the background, so its reload succeeds without one. */
const certificateTimeoutMs = 60_000;
/** Debian's package gives Caddy's user the home folder `/var/lib/caddy`. */
const caddyRootCertificate = "/var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt";

/** Returns what the operator must do: nothing if the site answers over TLS. */
export async function checkCertificate(machine: Machine, { PUBLIC_URL = "" }: Settings): Promise<string[]> {
  const site = readPublicUrl(PUBLIC_URL);
  if (site.protocol !== "https:") return [];

  machine.print("Waiting up to a minute for the site's certificate …");
  const failure = await machine.awaitHandshake(site, certificateTimeoutMs);
  if (failure === undefined) return [];

  const lines = [
    `Nobody can open ${site.origin} yet, because Caddy has no certificate for it, or does not listen. Check these:`,
    `- PUBLIC_URL in ${paths.settings} is spelt correctly, and DNS leads ${site.hostname} to this machine.`,
    "- Ports 80 and 443 are open to the internet, also on the router.",
    `- If the internet is not meant to reach this machine, add the line "tls internal" below "${site.host} {" in ${paths.caddyfile}. Every device must then trust Caddy's own root certificate, which the next run creates in ${caddyRootCertificate}.`,
    `"sudo journalctl -u caddy" has Caddy's reason. The last attempt here ended with: ${failure}`,
  ];
  return [lines.join("\n  ")];
}
