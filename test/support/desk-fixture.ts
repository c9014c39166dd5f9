import { openStage } from "../../functions/nominations/stages/open-stage.ts";
import { placeOfReview } from "../../functions/nominations/waiting/waiting.rules.ts";
import { dossierHash } from "../../functions/nominations/submit/submission.rules.ts";
import type { Nomination } from "../../schemas/nomination.ts";
import type { RegistryFile } from "../../schemas/registry-file.ts";
import { anAcceptedFile, aWaiting } from "./a-nomination.ts";
import { anId } from "./a-session.ts";
import type { Through } from "./embedded-stores.ts";
import { storedWorld } from "./stored-fixture.ts";

/** Reviews, the desk and the registry joined as the functions join them, over the embedded database. */
export const deskWorld = async (registry?: RegistryFile, through?: Through) => {
  const world = await storedWorld(registry, through);
  /** Where reviews lie below the lists of their readers, as they stand now. */
  const places = new Map<string, string>();
  const save: typeof world.nominations.save = async (change) => {
    const saved = await nominations.save(change);
    places.set(saved.id, placeOfReview(saved));
    return saved;
  };
  const { nominations } = world;

  const nomination = async (number: number): Promise<Nomination> =>
    (await world.nominations.find(anId("n", number)))!;

  return Object.assign(world, {
    nominations: { ...nominations, save },
    nomination,
    stage: async (number: number, visit = 1) =>
      (await world.nominations.stage(anId("n", number), visit))!,
    /** Sends a dossier of one page in and opens its stage, which asks whoever holds it. */
    nominate: async (number: number, more: Partial<Nomination> = {}) => {
      const id = anId("n", number);
      const now = world.clock.now();
      const file = anAcceptedFile(id, "submission-letter", {
        id: anId("f", number),
        name: "to-trinh.pdf",
        size: 2048,
        pages: 2,
      });
      const content = {
        nominationId: id,
        number: 1,
        nomineeName: "HTX Pô Kô",
        achievements: "Doanh thu tăng 20 %.",
        earlierAwards: "",
      };
      const hash = dossierHash({ ...content, files: [file] }, world.digester);
      await world.nominations.save({
        after: aWaiting(now, ["province-review", "appraisal", "decision"], {
          id,
          seasonId: "dot-xuat",
          award: "MERIT_CHAIR",
          visit: 0,
          dossierHash: hash,
          ...more,
        }),
        events: [],
        files: [file],
        dossier: { ...content, hash, fileIds: [file.id], submittedAt: now },
      });
      world.sentBefore.add(`submitted-${id}-1-hoa`);
      const current = more.current ?? 0;
      await openStage(world)({ nominationId: id, current, visit: 1, taskToken: `token of ${id}` });
      return nomination(number);
    },
    /** The addresses of a review by each link that somebody was mailed, oldest first, as it stands now. */
    tokens: (personId: string, number = 1) =>
      world
        .mailedTokens("review", personId)
        .map((token) => `${token}/${places.get(anId("n", number)) ?? ""}`),
    kinds: async (number: number) =>
      (await world.nominations.events(anId("n", number))).map(({ kind }) => kind),
  });
};
