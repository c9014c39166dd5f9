import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { allowFraming } from "../middleware/security-headers.ts";

/** Like `htmlReply`, for a page that shows documents in frames. */
export const htmlReplyWithFrames: typeof htmlReply = async (...page) =>
  allowFraming(await htmlReply(...page), { hasFrames: true });

/** Whether a request asks for the version of a document or page that is shown in a frame. */
export const isFramedRequest = ({ query }: { readonly query: URLSearchParams }): boolean => query.has("framed");

/** Wraps a read-only route, so that its replies to `?framed` may be shown in this site's frames. */
export function frameable<Request extends { readonly query: URLSearchParams }>(
  run: (request: Request) => Promise<Reply>,
) {
  return async (request: Request): Promise<Reply> => {
    const reply = await run(request);
    return isFramedRequest(request) ? allowFraming(reply, { hasFrames: true, isFramed: true }) : reply;
  };
}
