import type { Nomination } from "../../../schemas/nominations/nomination.ts";
import type { Id } from "../../../schemas/primitives.ts";
import { currentFiles } from "../../nominations/documents/file-order.rules.ts";
import { Altered, NotFound } from "../../platform/pure/errors.ts";
import { toFileSlug } from "../../platform/pure/files/file-name.ts";
import { mapInBatches } from "../../platform/pure/map-in-batches.ts";
import type { Deps } from "../../ports/deps.ts";
import { drawSessionMinutes } from "./draw-session-minutes.ts";

type MinutesDeps = Pick<Deps, "drawMinutes" | "files" | "publicUrl" | "registry" | "sessions">;
type MinutesFile = { readonly name: string; readonly bytes: Uint8Array };

/** Loads the minutes by which blocs chose nominations: drawn for a ballot, uploaded for a meeting. */
export async function loadBlocMinutes(
  deps: MinutesDeps,
  nominations: readonly Pick<Nomination, "blocResult" | "sessionId">[],
): Promise<MinutesFile[]> {
  const ids = new Set(
    nominations.flatMap(({ blocResult, sessionId }) =>
      blocResult ? (blocResult.meetingId ?? sessionId ?? []) : [],
    ),
  );
  const files = await mapInBatches([...ids], (id) =>
    id.startsWith("m-") ? loadUploaded(deps, id) : loadDrawn(deps, id),
  );
  return files.flat();
}

async function loadDrawn(deps: MinutesDeps, id: Id): Promise<MinutesFile[]> {
  const session = await deps.sessions.find(id);
  if (!session) throw new NotFound(`Session ${id} was not found`);
  const facts = {
    leaderId: session.leader?.organisationId,
    voted: new Set<string>(),
  };
  const name = `${toFileSlug(`bien ban ${session.bodyName}`)}-${id}.pdf`;
  return [{ name, bytes: await drawSessionMinutes(deps, session, () => Promise.resolve(facts)) }];
}

async function loadUploaded({ files, sessions }: MinutesDeps, id: Id): Promise<MinutesFile[]> {
  const pages = currentFiles(await sessions.listMeetingFiles(id));
  return mapInBatches(pages, async (page) => {
    const stored = await files.download(page.key, page.versionId);
    if (typeof stored !== "object") throw new Altered(`A page of meeting ${id} cannot be read`);
    return {
      name: `bien-ban-hop-khoi-${id}-${pages.indexOf(page) + 1}.${page.type}`,
      bytes: stored.bytes,
    };
  });
}
