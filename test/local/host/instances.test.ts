import { createServer } from "node:http";
import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { promisify } from "node:util";
import { expect, it } from "vitest";
import { virtualClock } from "../../../infra/local/clock.ts";
import { compiled } from "../../../infra/local/functions/compiled.ts";
import { instances } from "../../../infra/local/functions/instances.ts";
import { loadBundle } from "../../../infra/local/functions/load-bundle.ts";
import { aFolder } from "./a-host.ts";

/** Asks an address over a connection that stays open, as the clients of services do. */
const text = `
const { Agent, get } = require("node:http");
const agent = new Agent({ keepAlive: true });
const ask = (url) =>
  new Promise((resolve) => get(url, { agent }, (answer) => answer.resume().on("end", resolve)));
for (const name of ["One", "Two", "Three"]) exports[name] = () => ask;`;

const nothing = () => Promise.resolve();

it("closes the connections of a function that leaves memory, and keeps those of the others", async () => {
  await using folder = await aFolder();
  const server = createServer((_request, response) => response.end());
  server.keepAliveTimeout = 60_000;
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  const connections = promisify(server.getConnections.bind(server));

  const program = compiled(text, folder.path);
  const load = (name: string) =>
    Promise.resolve(
      loadBundle({
        name,
        program,
        env: {},
        clock: virtualClock(),
        database: undefined,
        print: () => undefined,
      }),
    );
  const kept = instances(1, load);
  const call = (name: string) =>
    kept.use(name, (handler) => Promise.resolve(handler(`http://127.0.0.1:${port}`, {})));
  await call("One");
  await call("One");
  expect(await connections()).toBe(1);
  await Promise.all([call("Two"), call("Three")]);
  await expect.poll(() => connections()).toBe(1);
  expect(kept.loaded()).toHaveLength(1);
  await kept.use(kept.loaded()[0] ?? "", nothing, () => true);
  await expect.poll(() => connections()).toBe(0);
  server.close();
});

it("starts one instance in place of one that many calls found spent", async () => {
  let loads = 0;
  const kept = instances(4, () => {
    loads += 1;
    return Promise.resolve({ handler: nothing, hangUp: () => undefined });
  });
  const late = Promise.withResolvers<undefined>();
  const stuck = kept.use(
    "One",
    () => late.promise,
    () => true,
  );
  await kept.use("One", nothing, () => true);
  await kept.use("One", nothing);
  late.resolve(undefined);
  await stuck;
  await kept.use("One", nothing);
  expect(loads).toBe(2);
});
