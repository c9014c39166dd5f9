// @module-tag premerge

import { once } from "node:events";
import { createServer } from "node:http";
import { createSecureServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { buffer } from "node:stream/consumers";
import { getCACertificates, setDefaultCACertificates, type TLSSocket } from "node:tls";
import { expect, it, onTestFinished, vi } from "vitest";
import { sendWebhook } from "#functions/adapters/send-webhook.ts";
import { readTimeStamp } from "#functions/adapters/signature/read-time-stamp.ts";
import { createTimeAuthorityClient } from "#functions/adapters/signature/time-authority.ts";
import { timeStampRules } from "#schemas/catalogue/documents/time-stamp-rules.ts";
import { aCertificate, certificatesToPem, privateKeyToPem } from "#test/support/a-certificate.ts";
import { fakeTimestampResponder, timestampCertificates } from "#test/support/a-time-authority.ts";

const secret = "whsec_dGjhu60=";
const message = { id: "call-1", at: "2022-10-10T03:00:00.000Z", body: "{}" };

/**
 * Starts an HTTPS server that offers HTTP/2, and answers no request on its first connection. Such a request times out
 * as soon as it arrives.
 */
async function startStallingServer(respond: (body: Uint8Array) => Uint8Array): Promise<string> {
  const root = aCertificate({ name: "Gốc (thử)", authority: true });
  const own = aCertificate({ name: "localhost", by: root });
  const trusted = getCACertificates();
  setDefaultCACertificates([certificatesToPem(root.der)]);

  let timeout = new AbortController();
  const timeouts = vi.spyOn(AbortSignal, "timeout").mockImplementation(() => (timeout = new AbortController()).signal);

  const connections: TLSSocket[] = [];
  const options = { allowHTTP1: true, cert: certificatesToPem(own.der), key: privateKeyToPem(own.privateKey) };
  const server = createSecureServer(options, (request, response) => {
    if (connections.length === 1) timeout.abort();
    else void buffer(request).then((body) => response.end(respond(body)));
  });
  server.on("secureConnection", (socket) => connections.push(socket));
  await once(server.listen(0, "127.0.0.1"), "listening");

  onTestFinished(() => {
    timeouts.mockRestore();
    setDefaultCACertificates(trusted);
    for (const socket of connections) socket.destroy();
    server.close();
  });
  return `https://localhost:${(server.address() as AddressInfo).port}/`;
}

it("gets a timestamp although the connection of the first try has stalled", async () => {
  const certificates = timestampCertificates();
  const url = await startStallingServer(fakeTimestampResponder(certificates));
  const rules = { ...timeStampRules, retryDelaySeconds: 0 };
  const stamp = createTimeAuthorityClient({ url, roots: [certificates.root.der], rules });

  const token = await stamp(new Uint8Array(256), new Date());

  expect(readTimeStamp(token).valid).toBe(true);
});

it("delivers a webhook although the connection of the last call has stalled", async () => {
  const hook = { url: await startStallingServer(() => new Uint8Array()), secret };

  expect(await sendWebhook(hook, message)).toBe("no answer");
  expect(await sendWebhook(hook, message)).toBeUndefined();
});

it("gives a webhook's network error by its code", async () => {
  const url = await startStallingServer(() => new Uint8Array());
  const misnamed = { url: url.replace("localhost", "127.0.0.1"), secret };

  expect(await sendWebhook(misnamed, message)).toBe("ERR_TLS_CERT_ALTNAME_INVALID");
});

it("fails a webhook whose receiver switches protocols", async () => {
  await using server = createServer((_request, response) => {
    response.writeHead(101, { connection: "upgrade", upgrade: "websocket" }).end();
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;

  expect(await sendWebhook({ url, secret }, message)).toBe("HTTP 101");
});
