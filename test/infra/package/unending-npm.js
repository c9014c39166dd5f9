/*
 * Stands in for an npm that is still unpacking. Like the real one, it does not exit on a stop signal. It leaves half a
 * package in its folder, and then prints its process id.
 */

import { mkdirSync, writeFileSync } from "node:fs";

for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => undefined);
setInterval(() => undefined, 60_000);

const [, , , spec = ""] = process.argv;
const [, name = "dependency", version = "1.0.0"] = /^(.+)@(.+)$/u.exec(spec) ?? [];
mkdirSync(`node_modules/${name}`, { recursive: true });
writeFileSync(`node_modules/${name}/package.json`, JSON.stringify({ name, version }));
writeFileSync(`node_modules/${name}/dynoxide`, "half a binary");
process.stderr.write(`unpacking in process ${process.pid}\n`);
