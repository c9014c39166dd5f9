import { digest } from "../../functions/adapters/dynamodb/keys.ts";
import { linked } from "../../schemas/values/audit-chain.ts";
import { StaleWrite } from "../../functions/platform/pure/errors.ts";
import type { Links } from "../../functions/ports/auth.ts";
import type { DossierFiles } from "../../functions/ports/files.ts";
import type { Nominations } from "../../functions/ports/nominations.ts";
import type { Slot } from "../../schemas/catalogue/slots.ts";
import type { DossierFile, DossierVersion } from "../../schemas/dossier.ts";
import type { NominationEvent } from "../../schemas/event.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { StageRecord } from "../../schemas/stage.ts";
import { parseUploadKey, uploadKey } from "../../schemas/upload-key.ts";
import { anAcceptedFile } from "./a-nomination.ts";
import { anId } from "./a-session.ts";
import { aWorld } from "./a-fixture.ts";
import { invented } from "./invented.ts";
import { outbox } from "./outbox.ts";
import { registryInMemory } from "./registry-in-memory.ts";

const isOpen = ({ state, holder }: Nomination) => state !== "closed" && holder !== undefined;

/** A cooperative of Kon Tum, its alliance, one season of 2022 and whatever sits around them. */
export const officerWorld = () => {
  let now = "2022-10-03T02:00:00.000Z";
  let ids = 0;
  const nominations = nominationsInMemory();
  const registry = registryInMemory({
    ...invented,
    seasons: invented.seasons
      .filter(({ kind }) => kind === "annual")
      .map((season) => ({ ...season, opens: "2022-09-01", closes: "2022-12-15" })),
    pastAwards: [
      { organisationId: "htx-po-ko", award: "MEDAL_COOP", nominee: "Nguyễn Thị Hoa", year: 2019 },
      { organisationId: "htx-po-ko", award: "MERIT_CHAIR", nominee: "HTX Pô Kô", year: 2020 },
    ],
  });
  const clock = { now: () => now };
  const { parts, ...seen } = outbox(clock);
  const voided: { subject: string; reason: string }[] = [];
  const links: Links = {
    find: () => Promise.resolve(undefined),
    open: () => Promise.resolve([]),
    void: (subject, reason) => {
      voided.push({ subject, reason });
      return Promise.resolve();
    },
  };
  const files = filesOnPaper();
  const world = aWorld({
    clock,
    nominations,
    registry,
    links,
    digester: digest,
    ...parts,
    // Nothing here has come as far as a decision.
    decisions: {
      find: () => Promise.resolve(undefined),
      saveTogether: () => Promise.reject(new Error("no decision")),
    },
    random: { id: (kind: string) => anId(kind, (ids += 1)) },
    publicUrl: "http://suy-ton.example",
    sessions: { find: () => Promise.resolve(undefined) },
    opinionScans: { of: () => Promise.resolve([]), keep: () => Promise.resolve() },
    files,
  });
  return Object.assign(world, seen, {
    uploads: files.uploads,
    voided,
    setNow: (instant: string) => {
      now = instant;
    },
    /** Puts an accepted file into each of these slots. */
    fill: async (id: string, ...slots: readonly Slot[]) => {
      const nomination = (await nominations.find(id))!;
      const files = slots.map((slot) => anAcceptedFile(id, slot));
      return nominations.save({ before: nomination, after: nomination, events: [], files });
    },
  });
};

/** A store of uploads in memory: what was put under a key and version can be received. */
export const filesOnPaper = () => {
  const uploads = new Map<string, { bytes: Uint8Array; name: string } | "too-large">();
  const kept: string[] = [];
  const files: DossierFiles = {
    uploadForm: (nominationId, slot, returnTo, replaces) =>
      Promise.resolve({
        url: "http://store.example/uploads",
        fields: {
          key: uploadKey({ nominationId, slot, formId: anId("f", 1), replaces }),
          success_action_redirect: returnTo,
        },
        largest: 20,
      }),
    placeOf: parseUploadKey,
    opinionForm: () => Promise.reject(new Error("no session here")),
    opinionPlaceOf: () => undefined,
    receive: (key, version) => {
      const found = uploads.get(`${key} ${version}`);
      return Promise.resolve(typeof found === "object" ? { ...found, declaredType: "" } : found);
    },
    keep: (nominationId, fileId) => {
      kept.push(fileId);
      return Promise.resolve({ key: `dossiers/${nominationId}/${fileId}`, versionId: "kept" });
    },
    digestOf: () => Promise.reject(new Error("nothing is proved here")),
    viewUrl: (file) =>
      Promise.resolve(`http://store.example/${file.key}?version=${file.versionId}`),
  };
  return { ...files, uploads, kept };
};

/** Nominations in maps, with the store's own conditions: a version that moved on is `StaleWrite`. */
export const nominationsInMemory = () => {
  const nominations = new Map<string, Nomination>();
  const events: NominationEvent[] = [];
  const files = new Map<string, DossierFile>();
  const stages = new Map<string, StageRecord>();
  const dossiers = new Map<string, DossierVersion>();
  const listed = (fits: (nomination: Nomination) => boolean) =>
    Promise.resolve({ items: [...nominations.values()].filter(fits) });

  const store: Nominations = {
    find: (id) => Promise.resolve(nominations.get(id)),
    findMany: (ids) => Promise.resolve(ids.flatMap((id) => nominations.get(id) ?? [])),
    save: ({ before, after, events: news, stage, files: changed = [], dossier }) => {
      const stands = nominations.get(after.id);
      const stageKey = `${after.id} ${stage?.visit ?? 0}`;
      const stageMoved =
        stage !== undefined && (stages.get(stageKey)?.version ?? 0) !== stage.version;
      const sealedBefore =
        dossier !== undefined && dossiers.has(`${dossier.nominationId} ${dossier.number}`);
      const stale = stands?.version !== before?.version || stageMoved || sealedBefore;
      if (stale) return Promise.reject(new StaleWrite(after.id));
      const chained = linked(after, news, digest);
      events.push(...chained);
      const saved = {
        ...after,
        version: (before?.version ?? 0) + 1,
        eventCount: after.eventCount + chained.length,
        chainHead: chained.at(-1)?.hash ?? after.chainHead,
      };
      nominations.set(after.id, saved);
      for (const file of changed) files.set(file.id, file);
      if (stage) stages.set(stageKey, { ...stage, version: stage.version + 1 });
      if (dossier) dossiers.set(`${dossier.nominationId} ${dossier.number}`, dossier);
      return Promise.resolve(saved);
    },
    stage: (id, visit) => Promise.resolve(stages.get(`${id} ${visit}`)),
    stagesOf: (open) =>
      Promise.resolve(open.flatMap(({ id, visit }) => stages.get(`${id} ${visit}`) ?? [])),
    events: (id) => Promise.resolve(events.filter(({ nominationId }) => nominationId === id)),
    files: (id) =>
      Promise.resolve([...files.values()].filter(({ nominationId }) => nominationId === id)),
    objections: () => Promise.resolve([]),
    openObjections: () => Promise.resolve([]),
    published: () => Promise.resolve({ items: [] }),
    dossier: (id, version) => Promise.resolve(dossiers.get(`${id} ${version}`)),
    ofOwner: (ownerId) => listed((nomination) => nomination.ownerId === ownerId),
    begunBy: async (ownerId) =>
      (await listed((nomination) => nomination.ownerId === ownerId)).items,
    writtenBy: () => Promise.resolve([]),
    heldBy: ({ role, organisationId }) =>
      listed(
        ({ holder, state }) =>
          state !== "closed" && holder?.role === role && holder.organisationId === organisationId,
      ),
    inStage: (seasonId, stage) =>
      listed(
        (nomination) =>
          nomination.seasonId === seasonId && nomination.route[nomination.current]?.name === stage,
      ),
    open: (_cursor, { fits = () => true } = {}) => listed((one) => isOpen(one) && fits(one)),
    sweep: async (look) => {
      await look([...nominations.values()].filter(isOpen), { isFirst: true, isLast: true });
    },
  };
  return store;
};
