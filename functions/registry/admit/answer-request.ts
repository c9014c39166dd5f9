import type { Mail } from "../../../schemas/mail.ts";
import type { Organisation, Person, PersonRole } from "../../../schemas/registry.ts";
import { officerJoined, unitAnswered } from "../../desk/joining.mails.ts";
import { settleUnit } from "../../desk/settle-unit.ts";
import type { Visit } from "../../platform/page.ts";
import { dayOf } from "../../../schemas/values/dates.ts";
import { InvalidInput, NotFound, StaleWrite } from "../../platform/pure/errors.ts";
import { actorIn } from "../../platform/pure/permissions.ts";
import { maybeOnePerson } from "../../platform/pure/same-person.ts";
import { seeOther, show, type Reply } from "../../platform/reply.ts";
import { reportFailure } from "../../platform/report-failure.ts";
import type { World } from "../../ports/deps.ts";
import { isKept } from "../organisations/organisation.rules.ts";
import { AdmitPage, AdmittedPage, type AdmitView } from "./admit.page.tsx";
import {
  admitErrors,
  type AdmitError,
  type AdmitForm,
  correctedUnit,
  formOfUnit,
  typedAdmit,
} from "./admit.rules.ts";

type Answering = Pick<World, "clock" | "mailer" | "nominations" | "publicUrl" | "registry">;

/** Who answers, and by which seat. */
type Keeper = { readonly person: Person; readonly seat: Parameters<typeof actorIn>[0] };

type Answer = NonNullable<AdmitView["joining"]["answer"]>;

/**
 * Shows what a cooperative asks for, and takes the answer of whoever keeps its province, once. One that is on
 * record is never made twice: its sender becomes an officer of the one that there is.
 */
export const answerRequest =
  (world: Answering) =>
  async (
    { frame, method, form }: Pick<Visit, "frame" | "method" | "form">,
    unit: Organisation | undefined,
    keeper: Keeper | undefined,
  ): Promise<Reply> => {
    const asker = unit?.joining && (await world.registry.person(unit.joining.personId));
    if (!unit?.joining || !asker) throw new NotFound("unit");
    const view: AdmitView = { frame, unit, joining: unit.joining, asker };
    const done = seeOther(frame.path);
    if (unit.joining.answer || !keeper || maybeOnePerson(asker, keeper.person)) {
      return method === "POST" ? done : show(AdmittedPage(view));
    }
    const given = form.getAll("answer").join();
    const asked = formOfUnit(unit);
    const unticked = method === "POST" && given === "";
    const typed =
      given === "confirmed" || (unticked && form.has("name"))
        ? typedAdmit(form)
        : { ...asked, reason: typedAdmit(form).reason };
    const { twin, officers } = await known(world, correctedUnit(unit, typed));
    const { version } = unit.joining;
    const seen = `${version} ${twin?.id ?? ""}`;
    const page = { ...view, seen, form: typed, twin, officers: officers.map(({ name }) => name) };
    if (method === "GET") return show(AdmitPage(page));

    if (unticked) return show(AdmitPage({ ...page, unticked }), 422);
    if (given !== "confirmed" && given !== "refused") throw new InvalidInput("answer");
    const alliance: readonly AdmitError[] =
      given === "confirmed" && twin && !isKept(twin) ? ["alliance"] : [];
    const errors = [...admitErrors(given, typed), ...alliance];
    if (errors.length > 0) return show(AdmitPage({ ...page, errors }), 422);
    // Whoever gives another name, as the page asks for, means no unit on record any more.
    const before = twin ?? (await known(world, unit)).twin;
    const read = [seen, `${version} ${before?.id ?? ""}`];
    if (given === "confirmed" && !read.includes(form.get("seen") ?? "")) {
      return show(AdmitPage({ ...page, changed: true }), 409);
    }
    try {
      if (given === "refused") await refuse(world, view, typed, keeper);
      else await confirm(world, view, typed, { keeper, twin, officers });
    } catch (error) {
      // Somebody else answered at the same moment: the page says what stands.
      if (!(error instanceof StaleWrite)) throw error;
    }
    return done;
  };

/** The unit on record that is meant, and who nominates for it. */
const known = async (world: Answering, unit: Organisation) => {
  const meant = await world.registry.twinOf(unit, dayOf(world.clock.now()));
  return meant ? onRecord(world, meant.id) : { twin: undefined, officers: [] };
};

const onRecord = async ({ registry, clock }: Answering, id: string) => {
  const [twin, holders] = await Promise.all([
    registry.organisation(id),
    registry.holdersOf({ role: "officer", organisationId: id }, dayOf(clock.now())),
  ]);
  return { twin, officers: twin ? holders.map(({ person }) => person) : [] };
};

/** A request with its answer, as its next version. */
const answered = (
  { unit, joining, asker }: AdmitView,
  answer: Omit<Answer, "at" | "by">,
  { person: { id: personId, name } }: Keeper,
  at: string,
) => {
  const next = {
    ...joining,
    version: joining.version + 1,
    answer: { ...answer, by: { personId, name }, at },
  };
  return { unit: { ...unit, joining: next }, joining: next, asker };
};

const refuse = async (world: Answering, view: AdmitView, { reason }: AdmitForm, keeper: Keeper) => {
  const answer = { given: "refused", reason, settled: true } as const;
  const done = answered(view, answer, keeper, world.clock.now());
  const mails = toldAsker(world, done);
  await world.registry.join(done.unit, { mails });
  await world.mailer.sendWritten(...mails);
};

type Confirming = {
  readonly keeper: Keeper;
  readonly twin: Organisation | undefined;
  readonly officers: readonly Person[];
};

const confirm = async (
  world: Answering,
  view: AdmitView,
  typed: AdmitForm,
  { keeper, twin, officers }: Confirming,
) => {
  const at = world.clock.now();
  const { asker } = view;
  const answer = { given: "confirmed", settled: false, ...(twin && { knownAs: twin.id }) } as const;
  const corrected = { ...view, unit: twin ? view.unit : correctedUnit(view.unit, typed) };
  const done = answered(corrected, answer, keeper, at);
  const known = { ...done, unit: twin ?? done.unit };
  const seat = { role: "officer", organisationId: known.unit.id } as const;
  const role: PersonRole = {
    ...seat,
    personId: asker.id,
    from: dayOf(at),
    givenBy: [keeper.person.id],
  };
  // In a new unit whoever asked is the officer already.
  const isNew = twin !== undefined && !officers.some(({ id }) => id === asker.id);
  const others = isNew ? officers : [];
  const mails = [
    ...toldAsker(world, known),
    ...others.map((officer) => officerJoined(known, officer, keeper.person.name)),
  ];
  const { name, id } = known.unit;
  await world.registry.keep(
    { roles: isNew ? [role] : [] },
    {
      kind: twin ? "appointed" : "added",
      actor: actorIn(keeper.seat),
      answered: done.unit,
      facts: {
        name,
        organisation: id,
        role: seat.role,
        to: asker.id,
        toName: asker.name,
        email: asker.email,
      },
      mails,
    },
  );
  await world.mailer.sendWritten(...mails);
  // The answer is safe by now: what fails here is made good by the sweep.
  await settleUnit(world)(done.unit).catch((error: unknown) => {
    reportFailure(error, {
      metric: "FollowUpFailures",
      operation: "Complete join request",
      recordId: done.unit.id,
    });
  });
};

const toldAsker = ({ publicUrl }: Answering, done: Parameters<typeof unitAnswered>[0]): Mail[] => {
  const mail = unitAnswered(done, publicUrl);
  return mail ? [mail] : [];
};
