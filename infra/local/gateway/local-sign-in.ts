import { createHash, randomBytes } from "node:crypto";
import type { IncomingMessage } from "node:http";
import * as z from "zod";
import { wayInKey, type WayIn } from "../../../schemas/web-session.ts";
import type { Access } from "../access.ts";
import { awsCall } from "../aws-call.ts";
import type { VirtualClock } from "../clock.ts";
import { peoplePage, type Person } from "../demo/people-page.ts";
import { plainPageHeaders } from "../emulators/plain-page.ts";
import { product } from "../product.ts";
import type { Endpoints } from "../settings.ts";
import { cookieJar } from "./cookie-jar.ts";
import { limitedBody } from "./limited-body.ts";
import { json, seeOther, type Reply } from "./reply.ts";

const Wanted = z.object({ email: z.email().toLowerCase() });

/** Where somebody is signed in, and who there is to choose from. */
export type SignInParts = {
  readonly people: readonly Person[];
  readonly access: Access;
  readonly clock: VirtualClock;
  readonly endpoints: Endpoints;
  readonly publicUrl: string;
};

/**
 * Signs a registered person in without a mail: puts a way in where the product keeps those that it mails,
 * and goes in by it. A form leads to the first page, a program gets the cookie.
 */
export const localSignIn =
  ({ access, clock, endpoints, publicUrl, people }: SignInParts) =>
  async (request: IncomingMessage): Promise<Reply> => {
    const text = (await limitedBody(request))?.toString() ?? "";
    // By its look and not by its type: curl calls everything a form.
    const isForm = /^\s*email=/.test(text);
    const fields = isForm ? Object.fromEntries(new URLSearchParams(text)) : read(text);
    const wanted = Wanted.safeParse(fields);
    const refuse = (status: number, detail: string) =>
      isForm
        ? showPeople({ people }, status, new URLSearchParams(text).get("email") ?? "")
        : json(status, { title: "Nobody was signed in", status, detail });
    if (!wanted.success) return refuse(400, 'say {"email":"ten@example.vn"}');

    const code = randomBytes(32).toString("base64url");
    const expires = new Date(clock.now() + 60_000).toISOString();
    await keepWay({ access, endpoints }, code, { ...wanted.data, returnTo: "/", expires });
    const { headers, status } = await fetch(`${publicUrl}/sign-in/code`, {
      method: "POST",
      redirect: "manual",
      body: new URLSearchParams({ code }),
    });
    if (status !== 303) return refuse(404, "the product knows nobody with this address");
    const cookies = headers.getSetCookie();
    const jar = cookieJar();
    jar.keep({ headers });
    return { ...(isForm ? seeOther("/") : json(200, jar.header())), cookies };
  };

/** Keeps a way in as the product does, with its stamp. */
const keepWay = async (
  { access, endpoints: { dynamodb, kms } }: Pick<SignInParts, "access" | "endpoints">,
  code: string,
  { email, expires, returnTo }: Required<Pick<WayIn, "email" | "expires" | "returnTo">>,
): Promise<void> => {
  const hash = createHash("sha256").update(code).digest("hex");
  // What is stamped has its names in this order.
  const stamped = JSON.stringify({ email, expires, hash, returnTo });
  const keys = awsCall({ url: kms, name: "kms", target: "TrentService" }, access);
  const { Signature: stamp } = await keys("Sign", {
    KeyId: product.keys.access,
    SigningAlgorithm: "ECDSA_SHA_256",
    MessageType: "RAW",
    Message: createHash("sha256").update(stamped).digest("base64"),
  });
  const item = { ...wayInKey(hash), email, expires, returnTo, stamp: String(stamp) };
  const table = awsCall({ url: dynamodb, name: "dynamodb", target: "DynamoDB_20120810" }, access);
  await table("PutItem", {
    TableName: product.tables.work,
    Item: Object.fromEntries(Object.entries(item).map(([name, value]) => [name, { S: value }])),
  });
};

/** The page on which one chooses whom to be. */
export const showPeople = (
  { people }: Pick<SignInParts, "people">,
  status = 200,
  refused?: string,
): Reply => ({ status, headers: plainPageHeaders, body: peoplePage({ people, refused }) });

const read = (text: string): unknown => {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
};
