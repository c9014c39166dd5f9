import type { IncomingMessage } from "node:http";
import type { Access } from "../../access.ts";
import { type Emulator, identifyCaller, readRequestBody, ServiceError, startLoopbackServer } from "../emulator.ts";
import { type OutgoingMail, parseOutgoingMail } from "./outgoing.ts";

/** Room for the largest message in base64, plus the JSON around it. */
const maxBodyBytes = 14 * 1024 * 1024;

/** Serves SES's SendEmail on loopback. `send` returns the message id, or throws a `ServiceError`. */
export function serveSendEmail(
  access: Access,
  send: (mail: OutgoingMail) => Promise<string>,
  port: number,
): Promise<Emulator> {
  const handle = async (request: IncomingMessage): Promise<object> => {
    const { name, grants } = identifyCaller(request, access);
    if (request.method !== "POST" || request.url !== "/v2/email/outbound-emails") {
      throw new ServiceError("NotFoundException", "The embedded SES only sends.", 404);
    }
    if (grants !== "everything" && grants.mail !== true) {
      const message = `${name} is not authorized to perform: ses:SendEmail`;
      throw new ServiceError("AccessDeniedException", message, 403);
    }
    const body = await readRequestBody(request, maxBodyBytes);
    return { MessageId: await send(await parseOutgoingMail(body)) };
  };

  return startLoopbackServer(async (request, response) => {
    const { status, headers, body } = await handle(request).then(successReply, errorReply);
    response.writeHead(status, { "content-type": "application/json", ...headers });
    response.end(JSON.stringify(body));
  }, port);
}

type Reply = { status: number; headers: Record<string, string>; body: object };

const successReply = (body: object): Reply => ({ status: 200, headers: {}, body });

function errorReply(error: unknown): Reply {
  if (!(error instanceof ServiceError)) throw error;
  const { name, message, status } = error;
  return { status, headers: { "x-amzn-errortype": name }, body: { message } };
}
