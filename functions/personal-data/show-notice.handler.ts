import { htmlReply, type Reply } from "#functions/platform/reply.ts";
import { page, type PageRequest } from "#functions/serving/page.ts";
import { NoticePage } from "./notice.page.tsx";

export const showNotice = ({ pageContext }: PageRequest): Promise<Reply> => htmlReply(pageContext, NoticePage, {});

export const handler = page({ name: "show-notice", for: "everyone", run: showNotice });
