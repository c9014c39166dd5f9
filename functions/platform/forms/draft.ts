import type { Reply } from "../reply.ts";

/** The field in which `draft.js` names the draft that a submission completes. */
const draftField = "draftId";

/** Removes the draft id, which is no concern of the handler. */
export const withoutDraftId = (form: URLSearchParams): URLSearchParams =>
  new URLSearchParams([...form].filter(([name]) => name !== draftField));

/**
 * Tells `draft.js` that a submission succeeded, so that it deletes the draft. The script cannot tell by itself whether
 * a page follows a redirect or a lost connection.
 */
export function confirmDraftSent(form: URLSearchParams, reply: Reply): Reply {
  const value = form.get(draftField) ?? "";
  if (reply.status !== 303 || !/^[\w-]{1,40}$/u.test(value)) return reply;
  const cookie = { name: "draft-sent", value, maxAge: 86_400, readableByScript: true } as const;
  return { ...reply, cookies: [...(reply.cookies ?? []), cookie] };
}
