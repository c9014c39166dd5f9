import { loadAllPledges } from "#functions/campaigns/find-pledge.ts";
import type { NominationUpdate } from "#functions/nominations/dossier/editing.rules.ts";
import { saveEdit } from "#functions/nominations/lifecycle/save-nomination.ts";
import { tryWrite } from "#functions/platform/try-write.ts";
import type { Deps } from "#functions/ports/deps.ts";
import type { Nomination } from "#schemas/nominations/nomination.ts";
import type { Organisation } from "#schemas/registry/registry.ts";
import { dayBefore, toLocalDate } from "#schemas/values/dates.ts";

/**
 * Completes a confirmed join request: moves the drafts and pledges of the meantime to the registered unit, under its
 * registered name. Idempotent; the sweep retries it if interrupted.
 */
export async function completeUnitJoin(
  deps: Pick<Deps, "clock" | "nominations" | "registry">,
  applicant: Organisation,
): Promise<void> {
  const { joining } = applicant;
  if (joining?.answer?.given !== "confirmed" || joining.answer.settled) return;

  const { answer } = joining;
  const { knownAs } = answer;
  const unit = knownAs === undefined ? applicant : await deps.registry.findOrganisation(knownAs);
  if (!unit) return;

  const at = deps.clock.now();
  const today = toLocalDate(at);
  const alliance = await deps.registry.findAllianceByProvince(unit.province, today);
  for (const draft of await deps.nominations.listAllByOwner(applicant.id)) {
    const change = alignDraftWithUnit(draft, joining.unit, unit, { allianceId: alliance?.id, at });
    if (change) await saveEdit(deps, { before: draft, ...change });
  }

  for (const pledge of await loadAllPledges(deps, applicant.id)) {
    const allianceId = alliance?.id ?? pledge.allianceId;
    await deps.registry.movePledge(pledge, { organisationId: unit.id, name: unit.name, allianceId });
  }

  const seats = knownAs === undefined ? [] : await deps.registry.listSeatsByOrganisation(applicant.id);
  const next = { ...joining, version: joining.version + 1, answer: { ...answer, settled: true } };
  // A concurrent call may have just done the same.
  await tryWrite(
    deps.registry.saveJoinRequest(
      { ...applicant, joining: next },
      { roles: seats.map((seat) => ({ ...seat, until: dayBefore(today) })) },
    ),
  );
}

/**
 * Returns the change that aligns a draft with its registered unit; undefined if it already matches or is no longer a
 * draft.
 */
function alignDraftWithUnit(
  draft: Nomination,
  requestedName: string,
  unit: Organisation,
  { allianceId = draft.allianceId, at }: { readonly allianceId?: string | undefined; readonly at: string },
): NominationUpdate | undefined {
  const { nominee, ownerId } = draft;
  const isSameUnit = ownerId === unit.id && draft.province === unit.province;
  const name = nominee.kind === "collective" && nominee.name === requestedName ? unit.name : nominee.name;
  if (draft.state !== "draft" || (name === nominee.name && isSameUnit)) return undefined;

  return {
    after: {
      ...draft,
      ownerId: unit.id,
      nominee: { ...nominee, name, organisationId: unit.id },
      // The province may have been corrected after the draft was started.
      province: unit.province,
      allianceId,
      updatedAt: at,
    },
    events: [
      {
        kind: "described",
        at,
        actor: { kind: "system" },
        facts: {
          organisation: unit.id,
          ...(name !== nominee.name && { name, formerName: nominee.name }),
        },
      },
    ],
  };
}
