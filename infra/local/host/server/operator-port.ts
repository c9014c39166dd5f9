import { createHash, timingSafeEqual } from "node:crypto";
import type { IncomingMessage } from "node:http";
import { operatorFunctions } from "#infra/lambda/operator-functions.ts";
import { type Access, createAccess } from "../../access.ts";
import { type Emulator, readRequestBody, startLoopbackServer } from "../../emulators/emulator.ts";
import { describeError, StartFailure } from "../../errors.ts";
import { loadOrCreateSecret } from "../data-folder/state-files.ts";

/** Lambda's limit. */
const maxPayloadBytes = 6 * 1024 * 1024;

const authorizationFor = (access: Access) => `Bearer ${access.credentialsFor("operator port").secretAccessKey}`;

const hash = (text: string) => createHash("sha256").update(text).digest();

/**
 * Lets commands run a function on a running server. It has a loopback port of its own, which no proxy serves, and needs
 * a key that derives from the data folder's secret.
 */
export function openOperatorPort(
  access: Access,
  invoke: (name: string, payload: unknown) => Promise<unknown>,
): Promise<Emulator> {
  const expected = hash(authorizationFor(access));
  const answer = async (request: IncomingMessage): Promise<readonly [number, string]> => {
    const name = request.url?.slice(1) ?? "";
    const isAllowed = timingSafeEqual(hash(request.headers.authorization ?? ""), expected);
    if (!isAllowed || request.method !== "POST" || !operatorFunctions.includes(name)) return [404, "not found"];
    try {
      const body = await readRequestBody(request, maxPayloadBytes);
      return [200, JSON.stringify((await invoke(name, JSON.parse(body.toString()))) ?? null)];
    } catch (error) {
      return [422, describeError(error)];
    }
  };
  return startLoopbackServer(async (request, response) => {
    const [status, body] = await answer(request);
    response.writeHead(status).end(body);
  });
}

/** Runs a function on the server that has locked `folder` and announced `url`. */
export async function invokeOnServer(
  { folder, url }: { readonly folder: string; readonly url: string },
  name: string,
  payload: unknown,
): Promise<unknown> {
  const response = await fetch(`${url}/${name}`, {
    method: "POST",
    headers: { authorization: authorizationFor(createAccess(loadOrCreateSecret(folder))) },
    body: JSON.stringify(payload),
  });
  const text = await response.text();
  if (!response.ok) throw new StartFailure(`${name} failed: ${text}`);
  const result: unknown = JSON.parse(text);
  return result;
}
