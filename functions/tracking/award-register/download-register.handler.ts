import * as providers from "#functions/adapters/providers.ts";
import { type DepsFrom, inject } from "#functions/platform/inject.ts";
import { audiences } from "#functions/platform/pure/audiences.ts";
import { toFileSlug } from "#functions/platform/pure/files/file-name.ts";
import { type Reply, xlsxReply } from "#functions/platform/reply.ts";
import { page } from "#functions/serving/page.ts";
import { loadRegister, type RegisterRequest } from "./load-register.ts";
import { registerMessages } from "./register.messages.ts";
import { buildRegisterSheet } from "./register.rules.ts";

const dependencies = [
  providers.awardRegister,
  providers.clock,
  providers.decisions,
  providers.earlierAwards,
  providers.makeWorkbook,
  providers.nominations,
  providers.registry,
  providers.submissions,
];

const maxRows = 2000;

/** Returns all pages of one of the register's views as a workbook. */
export async function downloadRegister(deps: DepsFrom<typeof dependencies>, request: RegisterRequest): Promise<Reply> {
  const { language } = request.pageContext;
  const { title, caption, note, lines, next } = await loadRegister(deps, request, {
    limit: maxRows,
    cursor: undefined,
  });
  const cut = next === undefined ? undefined : registerMessages[language].cut(maxRows);
  const notes = [title, caption, note, cut].filter((text) => text !== undefined);
  const workbook = await deps.makeWorkbook({ sheets: [buildRegisterSheet(lines, notes, language)] });
  return xlsxReply(workbook, `${toFileSlug(`${title} ${caption}`)}.xlsx`);
}

export const handler = page({
  name: "download-register",
  for: audiences.registerReaders,
  run: inject(dependencies, downloadRegister),
});
