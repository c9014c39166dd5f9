// @module-tag premerge

import { once } from "node:events";
import { type AddressInfo, createServer as createTcpServer, type Server } from "node:net";
import { createSecureContext, createServer } from "node:tls";
import { expect, it, onTestFinished } from "vitest";
import { awaitHandshake } from "#infra/local/host/server/setup/await-handshake.ts";
import { aCertificate, certificatesToPem } from "#test/support/a-certificate.ts";

const { der, privateKey } = aCertificate({ name: "An authority that nobody trusts" });
const identity = { cert: certificatesToPem(der), key: privateKey.export({ type: "pkcs8", format: "pem" }) };
const longEnoughMs = 600_000;

async function listen(server: Server, hostname = "suyton.coop.example") {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    server.close();
  });
  return new URL(`https://${hostname}:${(server.address() as AddressInfo).port}`);
}

it("passes once the proxy has any certificate for the site's name", async () => {
  const names: string[] = [];
  const proxy = createServer({
    SNICallback: (name, done) => {
      names.push(name);
      done(null, names.length > 1 ? createSecureContext(identity) : undefined);
    },
  });
  expect(await awaitHandshake(await listen(proxy), longEnoughMs)).toBeUndefined();
  expect(names).toEqual(["suyton.coop.example", "suyton.coop.example"]);
});

it("passes for a site that is named by its IP address", async () => {
  expect(await awaitHandshake(await listen(createServer(identity), "192.0.2.7"), longEnoughMs)).toBeUndefined();
});

it("fails if the proxy has no certificate", async () => {
  expect(await awaitHandshake(await listen(createServer({})), 200)).toEqual(expect.any(String));
});

it("fails if the port accepts the connection and stays silent", async () => {
  expect(await awaitHandshake(await listen(createTcpServer((socket) => socket.resume())), 200)).toBe("no answer");
});
