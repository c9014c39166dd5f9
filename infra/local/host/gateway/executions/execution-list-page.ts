import type { Language } from "#schemas/primitives.ts";
import { localMessages } from "../../../emulators/local-pages.messages.ts";
import { type Locale, markup, type Markup, renderPlainPage } from "../../../emulators/plain-page.ts";
import type { ExecutionInfo } from "../../../emulators/states/api/states-service.ts";
import { labelExecution } from "./execution-labels.ts";
import type { NamedExecution } from "./execution-records.ts";
import { executionMessages } from "./executions.messages.ts";

export const executionsPath = "/_local/executions";

export const executionPath = ({ machine, name }: Pick<ExecutionInfo, "machine" | "name">): string =>
  `${executionsPath}/${encodeURIComponent(machine)}/${encodeURIComponent(name)}`;

/** Part of a list of `count` executions, after the first `skip`. */
export type ExecutionRows = {
  readonly rows: readonly NamedExecution[];
  readonly skip: number;
  readonly count: number;
};

/** `machine` is the chosen filter, or "" for all. */
export function renderExecutionList(locale: Locale, list: ExecutionRows, machine: string): string {
  const messages = executionMessages[locale.language];
  const filters = Object.entries({ "": messages.all, ...messages.machines }).map(
    ([value, label]) =>
      markup`<a href="?machine=${value}"${value === machine && markup` aria-current="page"`}>${label}</a>`,
  );
  return renderPlainPage({
    locale,
    title: messages.title,
    body: markup`
<p><a href="/_local">← ${localMessages[locale.language].index.title}</a></p>
<h1>${messages.title}</h1>
<p class="muted">${messages.lead}</p>
<p class="filters">${filters}</p>
${renderExecutionRows(list, locale.language, { machine })}`,
  });
}

/** `query` is kept in the link to the following rows. */
export function renderExecutionRows(
  { rows, skip, count }: ExecutionRows,
  language: Language,
  query: Readonly<Record<string, string>> = {},
): Markup {
  const messages = executionMessages[language];
  const items = rows.map((execution) => {
    const { title, facts } = labelExecution(execution, language);
    return markup`<li><a class="row" href="${executionPath(execution)}"><b>${title}</b><small>${facts}</small></a></li>`;
  });
  const last = skip + rows.length;
  const more = new URLSearchParams({ ...query, skip: String(last) }).toString();
  return markup`<ul class="rows">${items}</ul>
${(count === 0 || rows.length < count) && markup`<p class="muted range">${messages.range(skip + 1, last, count)}${last < count && markup` · <a href="?${more}">${messages.more}</a>`}</p>`}`;
}
