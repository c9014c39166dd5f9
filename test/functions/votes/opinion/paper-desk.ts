import { s3DossierFiles } from "../../../../functions/adapters/s3/s3-dossier-files.ts";
import { systemRandom } from "../../../../functions/adapters/system.ts";
import { checkFile } from "../../../../functions/nominations/uploads/check-file.ts";
import { enterOpinionRoute } from "../../../../functions/votes/opinion/enter-opinion.ts";
import { listOpinions } from "../../../../functions/votes/opinion/list-opinions.ts";
import { showOwnOpinion } from "../../../../functions/votes/opinion/show-own-opinion.ts";
import type { DossierFiles } from "../../../../functions/ports/files.ts";
import type { Inspection } from "../../../../schemas/inspection.ts";
import { linkVisit } from "../../../support/a-request.ts";
import { anId } from "../../../support/a-session.ts";
import type { voteWorld } from "../vote-fixture.ts";

const session = anId("s", 1);

/** The pages of written opinions over the world of a vote, with a store of papers in memory behind them. */
export const paperDesk = (world: Awaited<ReturnType<typeof voteWorld>>) => {
  const store = new Map<string, string>();
  const files: DossierFiles = {
    ...s3DossierFiles("dossiers", systemRandom),
    receive: (key) => {
      const name = store.get(key);
      return Promise.resolve(
        name === undefined ? undefined : { bytes: Buffer.from(name), name, declaredType: "" },
      );
    },
    keep: (owner, file, bytes) => {
      const key = `dossiers/${owner}/${file}`;
      store.set(key, Buffer.from(bytes).toString());
      return Promise.resolve({ key, versionId: "checked" });
    },
    viewUrl: ({ key, versionId }) =>
      Promise.resolve(`https://store.example/${key}?versionId=${versionId}`),
  };

  const visitOf = async (
    viewer: string,
    member: string,
    fields?: Record<string, string>,
    more: { readonly query?: string; readonly scan?: boolean } = {},
  ) => {
    const person = (await world.registry.person(viewer))!;
    const seats = await world.registry.seatsOf(viewer, "2022-10-10");
    const path = `/sessions/${session}/opinions/${member}${more.scan === true ? "/scan" : ""}`;
    return {
      method: fields ? ("POST" as const) : ("GET" as const),
      path,
      params: { id: session, person: member },
      query: new URLSearchParams(more.query ?? ""),
      form: new URLSearchParams(fields ?? {}),
      viewer: { person, seats },
      frame: { language: "vi" as const, path, nonce: "nonce", mock: true },
    };
  };
  const enter = async (...asked: Parameters<typeof visitOf>) =>
    enterOpinionRoute({ ...world, files })(await visitOf(...asked));

  let uploads = 0;
  /** Sends a scan by the form of the member's page; the check's answer, which is the same again. */
  const send = async (
    member: string,
    name: string,
    found: Partial<Inspection> = {},
    mode?: "add",
  ) => {
    const form = await files.opinionForm(session, member, "https://suyton.example/back", mode);
    const key = form.fields["key"] ?? "";
    store.set(key, name);
    const inspected = {
      outcome: "accepted",
      type: "pdf",
      mediaType: "application/pdf",
      pages: 1,
      size: 7,
      sha256: "b".repeat(64),
      ...found,
    } as Inspection;
    const check = checkFile({ ...world, files, inspector: () => Promise.resolve(inspected) });
    const event = { bucket: "dossiers", key, versionId: `v${(uploads += 1)}` };
    const first = await check(event);
    const again = await check(event);
    return [first.outcome, again.outcome];
  };
  const scanId = async (member: string) =>
    (await world.opinionScans.of(session, member)).findLast(({ state }) => state === "accepted")
      ?.id ?? "";
  const record = async (viewer: string, member: string, answers: Record<string, string>) =>
    enter(viewer, member, { step: "record", scan: await scanId(member), ...answers });

  return {
    enter,
    files,
    send,
    scanId,
    record,
    list: async (viewer: string) =>
      String((await listOpinions(world)(await visitOf(viewer, viewer))).body),
    /** The member's own page of what was typed in. */
    own: (member: string) =>
      showOwnOpinion({ ...world, files })(linkVisit(world.ballotToken(member))),
    /** A scan and what it says, from the first person to the second. */
    compared: async (member: string, answers: Record<string, string>) => {
      await send(member, `${member}.pdf`);
      const entered = await record("an-lam-dong", member, answers);
      const compared = await record("desk", member, answers);
      return [entered.status, compared.status];
    },
  };
};
