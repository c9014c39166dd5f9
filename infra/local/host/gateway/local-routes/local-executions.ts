import type { IncomingMessage } from "node:http";
import { localMessages } from "../../../emulators/local-pages.messages.ts";
import { markup, renderPlainPage, plainPageHeaders } from "../../../emulators/plain-page.ts";
import type { ExecutionInfo } from "../../../emulators/states/api/states-service.ts";
import { jsonReply, type Reply } from "../reply.ts";
import { readLocale } from "../request-language.ts";

/** Renders the list of workflow executions: HTML for browsers, JSON for other clients. */
export const renderExecutions = (executions: readonly ExecutionInfo[], request: IncomingMessage): Reply => {
  if (request.headers.accept?.includes("text/html") !== true) return jsonReply(200, executions);
  const locale = readLocale(request);
  const { executions: messages, index } = localMessages[locale.language];
  const rows = executions.map(
    ({ machine, name, status, currentState }) =>
      markup`<li class="row"><b>${name}</b><small>${machine} · ${messages.statuses.get(status) ?? status} · ${currentState}</small></li>`,
  );
  const body = renderPlainPage({
    locale,
    title: messages.title,
    body: markup`
<p><a href="/_local">← ${index.title}</a></p>
<h1>${messages.title}</h1>
<p class="muted">${messages.count(executions.length)}</p>
<ul class="rows">${rows}</ul>`,
  });
  return { status: 200, headers: plainPageHeaders, body };
};
