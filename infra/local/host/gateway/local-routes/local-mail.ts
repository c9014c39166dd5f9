import type { IncomingMessage } from "node:http";
import { prefersJson } from "#schemas/runtime/prefers-json.ts";
import { renderMailboxPage, renderMailPage } from "../../../emulators/mail/mail-pages.ts";
import type { Mailbox } from "../../../emulators/mail/mailbox.ts";
import { type Locale, plainPageHeaders } from "../../../emulators/plain-page.ts";
import { problemReply } from "../problem.ts";
import { jsonReply, type Reply } from "../reply.ts";

const base = "/_local/mail";
const defaultLimit = 500;

/** Creates the `/_local/mail` handler, which serves the mailbox and single emails as HTML or JSON. */
export const createMailHandler =
  (mailbox: Mailbox | undefined) =>
  async (request: IncomingMessage, locale: Locale): Promise<Reply> => {
    const {
      url = "",
      headers: { accept },
    } = request;
    // There is no local mailbox when an external SES endpoint is used.
    if (!mailbox) return problemReply(404, accept);
    const { pathname, searchParams } = new URL(url, "http://localhost");
    const id = pathname.slice(base.length + 1);
    if (id !== "") {
      const mail = await mailbox.find(id);
      if (!mail) return problemReply(404, accept);
      return prefersJson(accept) ? jsonReply(200, mail) : htmlReply(renderMailPage({ locale, mail, base }));
    }
    const to = searchParams.get("to") ?? "";
    const limit = Number(searchParams.get("limit") ?? defaultLimit) || defaultLimit;
    const skip = Math.max(0, Number(searchParams.get("skip")) || 0);
    const before = searchParams.get("before") ?? "";
    const mails = await mailbox.list({ limit, skip, before, ...(to !== "" && { to }) });
    return prefersJson(accept) ? jsonReply(200, mails) : htmlReply(renderMailboxPage({ locale, mails, base, to }));
  };

const htmlReply = (body: string): Reply => ({ status: 200, headers: plainPageHeaders, body });
